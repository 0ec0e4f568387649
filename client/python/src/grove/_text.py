"""Decodes text files, which must be in UTF-8."""

import contextlib


def decode(content: bytes) -> str:
    """Return the text without byte order marks, of which concatenated files may have several.

    Raises `UnicodeError` with advice for the user. Zero bytes are valid UTF-8, but are a sign of UTF-16.
    """
    with contextlib.suppress(UnicodeDecodeError):
        if b"\0" not in content:
            return content.decode().replace("\ufeff", "")
    raise UnicodeError("it is not UTF-8 text; save it as UTF-8")
