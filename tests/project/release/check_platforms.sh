#!/usr/bin/env bash
# Slow checks on other systems. Run them before each release; see docs/development.md#releasing.
#
#     tests/project/release/check_platforms.sh [windows] [windows-window] [wayland] [lowest] [newest]     (default: all)
#
# WORK            folder for environments, logs and screenshots; reused if it exists (default: a new temporary folder)
# NEWEST_PYTHON   version for the part "newest" (default: see below)
set -euo pipefail

NEWEST_PYTHON=${NEWEST_PYTHON:-3.15}
OLDEST_PYTHON=3.14
WINDOWS_PYTHON=3.14
PARTS=(windows windows-window wayland lowest newest)
WIDTH=1280 HEIGHT=800  # points; the same as SIZE in tests/gui/window.py

here=$(cd "$(dirname "$0")" && pwd)
root=$(cd "$here/../../.." && pwd)
work=$(realpath -m "${WORK:-$(mktemp -d)}")
mkdir -p "$work"
cd "$work"  # outside the checkout, so that `sim` is always the installed wheel
unset PYTHONPATH PYTHONIOENCODING PYTHONUTF8 SDL_VIDEODRIVER WAYLAND_DISPLAY DISPLAY
export SDL_AUDIODRIVER=dummy ARTICLE4_HOME=$work/home

need() {
    for tool in "$@"; do
        command -v "$tool" >/dev/null || { echo "$tool is missing: see docs/development.md" >&2; return 1; }
    done
}

# Start a server that is stopped when the current part ends.
serve() {
    "$@" &
    servers="$! ${servers:-}"
    trap 'kill $servers 2>/dev/null || true' EXIT
}

wait_for() {
    for _ in $(seq 600); do test "$@" && return; sleep 0.1; done
    echo "timed out waiting for: test $*" >&2
    return 1
}

# Start a virtual X display for a screen of the given scale.
start_display() {
    need Xvfb xdotool
    rm -f display.txt
    serve Xvfb -displayfd 3 -screen 0 "$((WIDTH * $1))x$((HEIGHT * $1))x24" -nolisten tcp -noreset 3>display.txt
    wait_for -s display.txt
    DISPLAY=:$(cat display.txt)
    export DISPLAY
}

# Build the wheel and install it with the newest dependencies. This installation is the reference for all others.
install_reference() {
    need uv
    rm -rf dist
    uv build -q --wheel -o dist "$root"
    wheel=$(echo "$work"/dist/*.whl)
    [ -d reference ] || uv venv -q --python "$OLDEST_PYTHON" reference
    uv pip install -q --python reference --upgrade --reinstall-package article4 "$wheel" pytest pillow
}

# Write a save with the reference, copy released saves beside it, and record the reference's results.
record_reference() {
    rm -rf saves
    mkdir saves
    cp "$root"/tests/released/e06bd7f/saves/{tutorial,cards-osh}.article4 saves/
    reference/bin/python "$here/probe.py" save saves/written-on-linux.article4
    reference/bin/python "$here/probe.py" results saves/*.article4 >reference.part
    mv reference.part reference.txt
}

# Compare the results of the Python started by the arguments with the reference, then run the main commands.
check_installation() {
    [ -e reference.txt ] || record_reference
    "$@" --version
    "$@" "$here/probe.py" results saves/*.article4 | tee results.txt
    diff reference.txt results.txt
    rm -rf out shot.png
    "$@" -m sim.cli --help >/dev/null
    "$@" -m sim.cli check tutorial
    "$@" -m sim.cli show schema >/dev/null
    "$@" -m sim.cli batch tutorial --runs 20 --jobs 2 --quiet --out out
    "$@" -m sim.cli report out
    "$@" -m sim.cli shot tutorial --panel none --language ru --out shot.png
    test -s shot.png
    "$@" -m sim.cli shot first-appeal --panel tutorial --language ru --text >russian.txt
    grep -q 'Послать бригаду' russian.txt || { echo "redirected output is not UTF-8: see $work/russian.txt"; return 1; }
    "$@" -c "from sim import lab; assert lab.run('tutorial', seed=1).height"
    "$@" -c "from sim.agents.model import AllianceModel; AllianceModel('tutorial').step()"
}

install_windows() {
    need wine wineboot micromamba ld
    local python=$work/windows/python
    if [ ! -e "$python/python.exe" ]; then
        micromamba create -y -q -p "$python" --platform win-64 -c conda-forge "python=$WINDOWS_PYTHON"
    fi
    # Three gaps of Wine 8 are filled here; none is in Article 4.
    # 1. Python's WMI module calls a function that Wine lacks. Without the module, `platform` reads the registry.
    rm -f "$python/DLLs/_wmi.pyd"
    # 2. Extensions written in Rust import ProcessPrng. Forward it to the older random source.
    printf '%s\n' 'LIBRARY bcryptprimitives.dll' EXPORTS 'ProcessPrng = advapi32.SystemFunction036' >windows/random.def
    ld -m i386pep --shared -e 0 -o "$python/bcryptprimitives.dll" windows/random.def
    # 3. Wine's C runtime is incomplete. Microsoft's comes with this Python, and has the real sin and cos of Windows.
    export WINEDLLOVERRIDES='ucrtbase=n,b;mscoree,mshtml=;winemenubuilder.exe,winedbg.exe=d'
    export WINEPREFIX=$work/windows/prefix WINEDEBUG=-all
    uv pip install -q --python reference --python-platform x86_64-pc-windows-msvc --python-version "$WINDOWS_PYTHON" \
        --only-binary :all: --reinstall-package article4 --target "$python/Lib/site-packages" "$wheel"
    [ -d "$WINEPREFIX" ] || wineboot -i >/dev/null 2>&1
}

# Python under Wine needs pipes, not files, as its standard streams.
windows_python() {
    : | wine "$work/windows/python/python.exe" "$@" 2> >(cat >&2) | tr -d '\r'
}

part_windows() {
    install_windows
    check_installation windows_python
}

part_windows-window() {
    install_windows
    for scale in 1 2; do (
        start_display $scale
        wine reg add 'HKCU\Control Panel\Desktop' /v LogPixels /t REG_DWORD /d $((96 * scale)) /f >/dev/null
        wineserver -w  # the setting is read when the prefix starts
        trap 'wineserver -k || true; kill $servers' EXIT  # ends only the programs of this WINEPREFIX
        rm -rf "windows-$scale"
        mkdir "windows-$scale"
        reference/bin/python "$here/drive_window.py" "$work/windows-$scale" $scale \
            bash -c ': | wine "$@" 2>&1 | cat' - windows/python/python.exe -m sim.cli play --full-screen
    ); done
}

# Weston's headless backend has no mouse, so Weston runs inside a virtual X display. The game sees only Wayland.
part_wayland() {
    need weston
    for scale in 1 2; do (
        start_display $scale
        rm -rf "wayland-$scale"
        mkdir -m 700 "wayland-$scale"
        export XDG_RUNTIME_DIR=$work/wayland-$scale
        serve weston --no-config --backend=x11-backend.so --use-pixman --shell=kiosk-shell.so --idle-time=0 \
            --socket=wayland --width=$WIDTH --height=$HEIGHT --scale=$scale --log="$XDG_RUNTIME_DIR/weston.log"
        wait_for -S "$XDG_RUNTIME_DIR/wayland"
        reference/bin/python "$here/drive_window.py" "$XDG_RUNTIME_DIR" $scale \
            env -u DISPLAY WAYLAND_DISPLAY=wayland SDL_VIDEODRIVER=wayland LIBGL_ALWAYS_SOFTWARE=1 reference/bin/article4 play
    ); done
}

part_lowest() {
    uv venv -q --clear --python "$OLDEST_PYTHON" lowest
    uv pip install -q --python lowest --only-binary :all: --resolution lowest-direct -r "$root/pyproject.toml"
    uv pip install -q --python lowest --no-deps "$wheel"
    uv pip list -q --python lowest
    check_installation lowest/bin/python
    # The lowest svglib asks for Cairo, which has no wheel and which the figures do not need.
    printf "%s; sys_platform == 'none'\n" rlpycairo pycairo freetype-py >without-cairo.txt
    uv pip install -q --python lowest --resolution lowest-direct --override without-cairo.txt -r "$root/pyproject.toml" --extra figures
    rm -rf figures
    lowest/bin/python -m sim.cli report out --figures figures
    ls figures/*.pdf >/dev/null
}

part_newest() {
    need micromamba
    [ -d newest/python ] || micromamba create -y -q -p "$work/newest/python" -c conda-forge "python=$NEWEST_PYTHON"
    uv venv -q --clear --python newest/python/bin/python newest/venv
    uv pip install -q --python newest/venv --only-binary :all: "$wheel"
    uv pip list -q --python newest/venv
    check_installation newest/venv/bin/python
}

[ $# -gt 0 ] || set -- "${PARTS[@]}"
for part in "$@"; do
    declare -F "part_$part" >/dev/null || { echo "unknown part '$part'; choose from: ${PARTS[*]}" >&2; exit 2; }
done

echo "Logs and screenshots are in $work"
install_reference
rm -f reference.txt
failed=0
for part in "$@"; do
    # Bash ignores `set -e` in a command whose status is tested, so the status is read afterwards.
    set +e
    (set -e; "part_$part") >"$part.log" 2>&1
    status=$?
    set -e
    if [ $status = 0 ]; then
        echo "PASS $part"
    else
        echo "FAIL $part"
        tail -n 15 "$part.log"
        failed=1
    fi
done
exit $failed
