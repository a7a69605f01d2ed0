"""The static checks of `article4 check`, one module per subject. `registry` lists them."""
