# Results that any card can have. `overtaken` is that of an answer whose facts no longer held.
overtaken: Events have overtaken this matter. Nothing came of it.
