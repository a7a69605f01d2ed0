"""Theatres: a small turn-based wargame for crises that are fought over map locations.

The *holder* controls the locations and the *challenger* wants them. *Guests* are troops sent by an alliance. Each side has a
*will* to continue, which changes every turn and reverts to its underlying resolve, its *cause*.
"""
