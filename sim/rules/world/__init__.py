"""The world state as one byte buffer: its tables, parameters, random numbers and event log, and the rules that packages share."""
