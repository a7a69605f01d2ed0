#!/bin/sh
# Would the alliance have acted in Osh in June 2010, had it decided by ballot? A complete study: comparison, robustness, page, archive.
# Needs article4 on the path, with its figures: pip install ".[figures]" in a clone.
# Usage: june-2010.sh [FOLDER] [RUNS]
set -eu
out=${1:-june-2010}
runs=${2:-1000}

# Four scenarios with the same seeds: neither change, the wider law alone, the ballot alone, both. Which change matters?
article4 compare real-timeline wider-law-2010 ballot-only-2010 ballot-2010 --factorial --runs "$runs" --out "$out"

# Does the answer depend on unmeasured weights? All points share their seeds, so the sweep needs many.
article4 sweep real-timeline ballot-2010 --vary 'weight_*' --points 50 --runs "$((runs / 20 + 1))" --until 2010-12-31 \
    --outcome troops_to_osh --out "$out/weights"

# The report, figures and tables for a paper, and a replication archive.
article4 report "$out" --figures "$out/figures" --tables "$out/tables"
article4 pack "$out"
