"""Many runs at once: batches, comparisons, sweeps, hindcasts, forecasts and calibration, with their result files and pages.

Start at `drivers`, which takes each from its request to its result folder.
"""
