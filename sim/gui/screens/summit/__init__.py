"""The screen of a calendar: its visits, calls and summits."""
