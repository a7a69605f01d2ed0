"""The checks that loading applies, one module per subject. `registry` lists them."""
