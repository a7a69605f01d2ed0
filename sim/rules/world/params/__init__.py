"""The definitions of the model's parameters, one module per package that uses them."""
