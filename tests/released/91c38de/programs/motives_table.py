"""Stored motives and contingents open with the same values, and `lab.compare` takes `ballot`."""
import polars as pl

from sim import lab

results = lab.Results("results/batch")
for name, column in (("decisions", "why_ARD"), ("deployments", "sent_ARD")):
    stored = pl.read_parquet(f"results/batch/{name}.parquet")[column]
    assert len(stored.drop_nulls()) and getattr(results, name)[column].to_list() == stored.to_list()
lab.compare("worlds/brigade", ballot=True, runs=2, jobs=1, out="ballot")
