"""One file for each scenario. Its docstring says what happens, and its function `play` takes a `Trial`."""
