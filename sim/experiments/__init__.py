"""Many runs at once: batches, comparisons, sweeps, hindcasts, forecasts and calibration, with their result files and pages."""
