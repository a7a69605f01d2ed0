"""The checks that only `article4 check` applies, because they give advice. `registry` lists them."""
