"""The world state as one byte buffer: its layout, random numbers and event log, and how it is copied, saved and hashed."""
