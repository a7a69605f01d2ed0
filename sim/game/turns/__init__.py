"""Who is asked what, and when. The window, benchmarks and programs all play through this package."""
