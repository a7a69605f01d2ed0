"""With the extra `pandas`, pandas reads every table of a batch."""

import pandas as pd
import polars as pl
from batch_world import SIX, perform, start_of


def test_pandas_reads_the_files_and_the_frames(tmp_path):
    perform(start_of(SIX), tmp_path, 2, series=True)
    for file in tmp_path.glob("*.parquet"):
        frame = pl.read_parquet(file)
        assert pd.read_parquet(file).shape == frame.to_pandas().shape == frame.shape, file.name
