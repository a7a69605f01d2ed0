"""Crises that are fought over map locations, in a *theatre*: a war day by day on a front (`front`), and the others in turns.

The *holder* controls the locations and the *challenger* wants them. *Guests* are troops sent by an alliance. Each side has a
*will* to continue, which changes every turn and reverts to its underlying resolve, its *cause*.
"""
