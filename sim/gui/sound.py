"""Short synthesised sound effects. Without an audio device, the game is silent."""

import os
import sys
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager

import numpy as np
import pygame

RATE = 22050
"""Sample rate in Hz."""
LOUDEST = 0.26
"""Peak amplitude as a fraction of full scale. It is low because the game runs alongside other programs."""
SOFT_EDGE = 0.004
"""Minimum fade-in and fade-out in seconds, to avoid clicks."""
WOOD = ((1.0, 1.0), (2.76, 0.5), (5.4, 0.2))
BELL = ((0.5, 0.5), (1.0, 1.0), (1.2, 0.5), (1.5, 0.25), (2.0, 0.6))
SKIN = ((1.0, 1.0), (1.59, 0.45), (2.14, 0.25))
"""(Frequency ratio, amplitude) partials of a free bar, a bell and a round membrane. The amplitudes are estimates."""


def moments(seconds: float) -> np.ndarray:
    """The times of the samples of a sound."""
    return np.arange(int(RATE * seconds)) / RATE


def struck(body: Sequence[tuple[float, float]], hertz: float, seconds: float, fall: float = 0.0) -> np.ndarray:
    """Synthesise a struck body whose higher partials decay faster. `fall` is the initial pitch drop as a fraction."""
    t = moments(seconds)
    bent = t + fall * 0.04 * (1.0 - np.exp(-t / 0.04))
    ringing = (part * np.sin(2 * np.pi * hertz * times * bent) * np.exp(-5.0 * t * times**0.5 / seconds) for times, part in body)
    return np.sum(list(ringing), axis=0)


def hiss(low: float, high: float, seconds: float, peak: float = 0.1) -> np.ndarray:
    """Synthesise reproducible band-limited noise, like air or paper, peaking at the fraction `peak` of its duration."""
    t = moments(seconds)
    noise = np.fft.rfft(np.random.default_rng(4).normal(size=len(t)))
    pitch = np.fft.rfftfreq(len(t), 1 / RATE)
    noise[(pitch < low) | (pitch > high)] = 0.0
    found = np.fft.irfft(noise, len(t))
    share = t / seconds
    return found / np.abs(found).max() * np.where(share < peak, share / peak, ((1 - share) / (1 - peak)) ** 2)


def mix(*parts: tuple[float, float, np.ndarray]) -> np.ndarray:
    """Mix sounds given as (start in seconds, amplitude, samples)."""
    whole = np.zeros(max(int(RATE * begin) + len(part) for begin, _, part in parts))
    for begin, strength, part in parts:
        whole[int(RATE * begin) : int(RATE * begin) + len(part)] += strength * part / np.abs(part).max()
    return whole


def engines() -> np.ndarray:
    """Synthesise a passing transport aircraft: a low, beating drone under rushing air."""
    t = moments(1.3)
    drone = np.sin(2 * np.pi * 82 * t) + np.sin(2 * np.pi * 85 * t) + 0.6 * np.sin(2 * np.pi * 165 * t)
    return mix((0.0, 1.0, drone * np.sin(np.pi * t / 1.3) ** 2), (0.0, 0.5, hiss(90, 900, 1.3, 0.5)))


SOUNDS: dict[str, Callable[[], np.ndarray]] = {
    "press": lambda: struck(WOOD, 900, 0.04),
    "refuse": lambda: struck(WOOD, 170, 0.12),
    "sealed": lambda: mix((0.0, 1.0, struck(SKIN, 120, 0.22, 0.5)), (0.0, 0.35, hiss(300, 2400, 0.1))),
    "ballot": lambda: mix((0.0, 0.6, hiss(2200, 7000, 0.07, 0.4)), (0.06, 1.0, struck(WOOD, 520, 0.05))),
    "passed": lambda: mix(
        (0.0, 1.0, struck(WOOD, 300, 0.16)), (0.2, 1.0, struck(WOOD, 300, 0.2)), (0.24, 0.5, struck(BELL, 523, 0.7))
    ),
    "failed": lambda: mix((0.0, 1.0, struck(WOOD, 190, 0.3)), (0.05, 0.5, struck(SKIN, 98, 0.55))),
    "engines": engines,
    "drum": lambda: mix(
        (0.0, 1.0, struck(SKIN, 74, 0.4, 0.6)), (0.26, 0.7, struck(SKIN, 74, 0.3, 0.6)), (0.4, 1.0, struck(SKIN, 70, 0.55, 0.6))
    ),
}  # fmt: skip
"""The sounds by name.

They cover a button press and a refusal; an answer; a ballot, and the gavel for a passed or blocked motion; a departing force;
and a new crisis (drum).
"""


def waves(name: str) -> np.ndarray:
    """Return a sound's samples as 16-bit integers. Raises KeyError for an unknown name."""
    found = SOUNDS[name]()
    edge = int(RATE * SOFT_EDGE)
    found[:edge] *= np.linspace(0.0, 1.0, edge)
    found[-edge:] *= np.linspace(1.0, 0.0, edge)
    return (found / np.abs(found).max() * LOUDEST * 32767).astype(np.int16)


@contextmanager
def without_complaints() -> Iterator[None]:
    """Silence standard error within this context, because ALSA prints a page of errors if there is no sound card."""
    sys.stderr.flush()
    kept, nowhere = os.dup(2), os.open(os.devnull, os.O_WRONLY)
    os.dup2(nowhere, 2)
    try:
        yield
    finally:
        os.dup2(kept, 2)
        os.close(kept)
        os.close(nowhere)


class Sounds:
    """Plays sounds at a volume (0 to 1) when the machine can."""

    def __init__(self, volume: float) -> None:
        self.volume = volume
        self.ready: bool | None = None
        self.made: dict[str, pygame.mixer.Sound] = {}

    def play(self, names: Iterable[str]) -> None:
        """Play the last of the named sounds."""
        wanted = [*names]
        if self.volume <= 0.0 or not wanted or not self.opened():
            return
        name = wanted[-1]
        if name not in self.made:
            self.made[name] = pygame.mixer.Sound(buffer=waves(name).tobytes())
        self.made[name].set_volume(self.volume)
        self.made[name].play()

    @property
    def lacking(self) -> bool:
        """Whether sound is enabled but no audio device is available. This is not an error."""
        return self.volume > 0.0 and not self.opened()

    def opened(self) -> bool:
        """Open the mixer on first use and return whether it is available."""
        if self.ready is None:
            try:
                with without_complaints():
                    # The samples are raw, so SDL must convert them to the device's format instead of adopting that format.
                    pygame.mixer.init(RATE, -16, 1, 512, allowedchanges=0)
                self.ready = True
            except pygame.error:
                self.ready = False
        return self.ready

    def close(self) -> None:
        """Close the mixer."""
        if self.ready:
            pygame.mixer.quit()
