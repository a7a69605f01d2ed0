"""The one answer of a batch or a comparison: its parts, how a batch fills them, and its forms as text."""
