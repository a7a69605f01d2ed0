"""Calendars: a state prepares for an announced crisis by visits, pledges and summits, against a rival."""
