"""Write the reference pages from the code: `python docs/generate.py`. Also the hooks that MkDocs uses to build the site.

The pages are committed, so their text must be the same on every machine. It comes from the source code alone, never from the
way in which Python or a library happens to print a signature or a help text.
"""

import ast
import importlib
import inspect
import posixpath
import re
import sys
import textwrap
from collections.abc import Callable, Iterable, Iterator
from functools import cached_property
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT))  # document this checkout, not an installed copy

COMMAND = "python docs/generate.py"
MARKER = re.compile(r"^<!-- generated: .*", re.MULTILINE | re.DOTALL)
"""The marker and the rest of the page. The text above it is written by hand."""
LINK = re.compile(r"(?<=\]\()([^)#:\s]+)(?=(?:#[^)]*)?\))")
"""The path of a relative link."""
HOME = "README.md"
OWN = ("self", "cls")
WIDTH = 100
"""A longer signature gets one line per argument."""


def table(head: Iterable[str], rows: Iterable[Iterable[str]]) -> str:
    """Return a Markdown table."""
    head = list(head)
    lines = [head, ["---"] * len(head), *([" ".join(cell.split()).replace("|", "\\|") for cell in row] for row in rows)]
    return "".join(f"| {' | '.join(line)} |\n" for line in lines)


def cli() -> Iterator[str]:
    """Yield a list of the commands, then the description, arguments and options of each, as its function declares them."""
    from docs.generator.command_parameters import parameters_of, usage_of
    from sim.cli.app import COMMANDS, GROUPS, SHOW, TOPICS

    for heading, group in GROUPS.items():
        entries = [entry for one in group for entry in (TOPICS if one is SHOW else (one,))]
        yield table((heading, "Purpose"), ((f"[`{one.name}`](#{one.name.replace(' ', '-')})", one.help) for one in entries))
    for entry in COMMANDS:
        command = importlib.import_module(f"sim.cli.{entry.module}").command
        rows = [
            (
                f"`{one.usage}`",
                "required" if one.is_required else one.default and f"`{one.default}`",
                as_markdown(one.help) + (one.limits and f" Range: {one.limits}."),
            )
            for one in parameters_of(command)
        ]
        yield f"## {entry.name}\n\n```text\narticle4 {entry.name} {' '.join(usage_of(command))}\n```\n"
        yield f"{as_markdown(inspect.cleandoc(command.__doc__))}\n"
        yield table(("Argument", "Default", "Meaning"), rows)


def as_markdown(text: str) -> str:
    """Escape the characters of a help text that Markdown would take for markup, except in code spans."""
    escapes = str.maketrans({"<": "&lt;", "*": "\\*"})
    return "".join(part if index % 2 else part.translate(escapes) for index, part in enumerate(re.split(r"(`[^`]*`)", text)))


def python_api() -> Iterator[str]:
    """Yield an index of the public names, and the signature and docstring of each."""
    from sim._public import PUBLIC, names_of

    yield table(("Import from", "Names"), ((f"[`{path}`](#{path.replace('.', '')})", quoted(names_of(path))) for path in PUBLIC))
    described: dict[str, list[Any]] = {}
    for path in PUBLIC:
        yield f"## {path}\n"
        if path == "sim.viz":  # importing it takes seconds, and the text would depend on the installed Mesa
            yield f"{quoted(names_of(path))}: as Mesa and Solara document them. Needs the extra `viz`.\n"
            continue
        for name in names_of(path):
            value = getattr(importlib.import_module(path), name)
            if not any(value is other for other in described.get(name, ())):
                yield from describe(name, value)
            described.setdefault(name, []).append(value)


def quoted(names: Iterable[str]) -> str:
    """Return names as a list of code spans."""
    return ", ".join(f"`{name}`" for name in names)


def describe(name: str, value: Any) -> Iterator[str]:
    """Yield the entry of a function, a type alias, or a class with its public members."""
    yield f"### {name}\n"
    if inspect.isfunction(value):
        yield definition(name, value)
    elif not inspect.isclass(value):
        yield f"```text\n{assignment_of(name, value)}\n```\n"
    else:
        members: dict[str, Any] = {}
        fields: dict[str, Any] = {}
        for base in reversed(value.__mro__):
            if base.__module__.startswith("sim."):
                members |= vars(base)
                fields |= inspect.get_annotations(base)
        yield f"```text\n{inspect.cleandoc(value.__doc__)}\n```\n"
        if public := [f"`{field}`" for field in fields if not field.startswith("_")]:
            yield f"Fields: {', '.join(public)}.\n"
        attributes = [
            (f"`{key}`", member.__doc__ or "")
            for key, member in members.items()
            if isinstance(member, property | cached_property) and member.__doc__ and not key.startswith("_")
        ]
        if attributes:
            yield table(("Attribute", "Meaning"), attributes)
        for key, member in members.items():
            member = member.__func__ if isinstance(member, classmethod | staticmethod) else member
            if inspect.isfunction(member) and member.__doc__ and (key == "__init__" or not key.startswith("_")):
                yield definition(name if key == "__init__" else f"{name}.{key}", member)


def definition(name: str, function: Callable[..., Any]) -> str:
    """Return a function's signature, as its source spells it, and its docstring as a code block."""
    node = ast.parse(textwrap.dedent(inspect.getsource(function))).body[0]
    given = node.args
    positional = [*given.posonlyargs, *given.args]

    def argument(one: ast.arg, default: ast.expr | None = None) -> str:
        annotation = f": {spelling(one.annotation)}" if one.annotation else ""
        return f"{one.arg}{annotation}{f' = {ast.unparse(default)}' if default else ''}"

    defaults = [None] * (len(positional) - len(given.defaults)) + given.defaults
    arguments = [argument(one, default) for one, default in zip(positional, defaults, strict=True) if one.arg not in OWN]
    arguments += [f"*{argument(given.vararg)}"] if given.vararg else ["*"] if given.kwonlyargs else []
    arguments += map(argument, given.kwonlyargs, given.kw_defaults)
    arguments += [f"**{argument(given.kwarg)}"] if given.kwarg else []
    result = f" -> {spelling(node.returns)}" if node.returns else ""
    text = f"{name}({', '.join(arguments)}){result}"
    if len(text) > WIDTH:
        text = "".join([f"{name}(\n", *(f"    {one},\n" for one in arguments), f"){result}"])
    return f"```text\n{text}\n\n{inspect.cleandoc(function.__doc__)}\n```\n"


def spelling(annotation: ast.expr) -> str:
    """Return an annotation without the quotes of a forward reference."""
    is_quoted = isinstance(annotation, ast.Constant) and isinstance(annotation.value, str)
    return annotation.value if is_quoted else ast.unparse(annotation)


def assignment_of(name: str, value: Any) -> str:
    """Return the statement that defines a type alias or a constant, with its value if that is a few words."""
    if isinstance(value, str) or (isinstance(value, tuple) and len(value) < 20 and all(isinstance(one, str) for one in value)):
        return f"{name} = {value!r}"
    modules = [
        module for key, module in sorted(sys.modules.items()) if key.startswith("sim.") and vars(module).get(name) is value
    ]
    return next(
        ast.unparse(node)
        for module in modules
        for node in ast.parse(inspect.getsource(module)).body
        if isinstance(node, ast.Assign | ast.AnnAssign)
        and any(isinstance(one, ast.Name) and one.id == name and isinstance(one.ctx, ast.Store) for one in ast.walk(node))
    )


def scenario_format() -> Iterator[str]:
    """Yield the reference of the scenario language."""
    from docs.generator.scenario_reference import format_reference

    yield format_reference()


def diagnostics() -> Iterator[str]:
    """Yield the diagnostic codes."""
    from docs.generator.scenario_reference import diagnostics_reference

    yield diagnostics_reference()


def result_files() -> Iterator[str]:
    """Yield the columns of each result table."""
    from sim.experiments.batch.data_dictionary import OF_A_STATE, TABLES, VALUES

    sections = {f"{name}.parquet": columns for name, columns in TABLES.items()}
    sections["Columns per state"] = {f"{name}_STATE": column for name, column in OF_A_STATE.items()}
    for title, columns in sections.items():
        yield f"## {title}\n"
        yield table(("Column", "Unit", "Meaning"), ((f"`{name}`", one.unit, one.meaning) for name, one in columns.items()))
    yield "## Values\n"
    rows = ([", ".join(f"`{word}`" for word in words) for words in pair] for pair in VALUES.items())
    yield table(("Columns", "Values"), rows)


SECTIONS: dict[str, Callable[[], Iterator[str]]] = {
    "cli": cli,
    "python-api": python_api,
    "scenario-format": scenario_format,
    "diagnostics": diagnostics,
    "result-files": result_files,
}


def page_of(section: str) -> Path:
    """Return the page that ends with a generated section."""
    return ROOT / "docs" / "reference" / f"{section}.md"


def render_page(section: str) -> str:
    """Return what a page should contain: its own introduction, then the section as the code describes it now."""
    introduction = MARKER.sub("", page_of(section).read_text(encoding="utf-8"))
    marker = f"<!-- generated: the rest of this page is written by `{COMMAND}`; edit its text in the code -->\n"
    return introduction + "\n".join([marker, *SECTIONS[section]()]).rstrip() + "\n"


def write_pages() -> None:
    """Bring every generated page up to date, and name those that changed."""
    for section in SECTIONS:
        page, text = page_of(section), render_page(section)
        if text != page.read_text(encoding="utf-8"):
            page.write_text(text, encoding="utf-8", newline="\n")
            print(f"wrote {page.relative_to(ROOT).as_posix()}")


def site_path(source: Path) -> str:
    """Return the path within the site of a file of the repository."""
    path = source.relative_to(ROOT).as_posix()
    return "index.md" if path == HOME else path.removeprefix("docs/")


def on_files(files: Any, config: Any) -> Any:
    """Add the README as the home page, and every file outside `docs/` that a page links to.

    Links are written relative to the repository, so that they also work when the sources are browsed.
    """
    from mkdocs.structure.files import File

    pending = [ROOT / HOME, *(Path(file.abs_src_path).resolve() for file in files.documentation_pages())]
    seen = set()
    while pending:
        source = pending.pop()
        if source in seen or not source.is_file():  # MkDocs reports the broken link
            continue
        seen.add(source)
        if files.get_file_from_path(site_path(source)) is None:
            files.append(File.generated(config, site_path(source), abs_src_path=str(source)))
        if source.suffix == ".md":
            pending += [(source.parent / link).resolve() for link in LINK.findall(source.read_text(encoding="utf-8"))]
    return files


def on_page_markdown(markdown: str, page: Any, **_: Any) -> str:
    """Convert a page's links to site paths."""
    folder, here = Path(page.file.abs_src_path).resolve().parent, posixpath.dirname(page.file.src_uri) or "."
    return LINK.sub(lambda link: posixpath.relpath(site_path((folder / link[1]).resolve()), here), markdown)


if __name__ == "__main__":
    if len(sys.argv) > 1:
        sys.exit(f"usage: {COMMAND}")
    write_pages()
