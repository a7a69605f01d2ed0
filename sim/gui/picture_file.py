"""Save a surface as a picture file."""

import io
from pathlib import Path

import pygame

from sim.utils.own_files import write_output


def save_picture(surface: pygame.Surface, path: Path) -> None:
    """Write a picture in the format of the path's ending. Raises OSError or `pygame.error`, and then keeps an older file."""
    content = io.BytesIO()
    pygame.image.save(surface, content, path.name)
    write_output(path, content.getvalue(), "picture")
