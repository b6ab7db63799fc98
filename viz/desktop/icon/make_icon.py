#!/usr/bin/env python3
"""Makes raftarium.ico from the page's icon. Run it after a change of web/page/icon.svg. It needs rsvg-convert."""

import struct
import subprocess
from pathlib import Path

HERE = Path(__file__).resolve().parent
SOURCE = HERE.parents[2] / "web" / "page" / "icon.svg"
SIZES = (16, 24, 32, 48, 64, 256)


def png_of(size: int) -> bytes:
    return subprocess.run(["rsvg-convert", f"--width={size}", f"--height={size}", str(SOURCE)],
                          check=True, capture_output=True).stdout


def main() -> None:
    images = [png_of(size) for size in SIZES]
    directory = struct.pack("<HHH", 0, 1, len(images))
    offset = len(directory) + 16 * len(images)
    for size, image in zip(SIZES, images):
        directory += struct.pack("<BBBBHHII", size % 256, size % 256, 0, 0, 1, 32, len(image), offset)
        offset += len(image)
    (HERE / "raftarium.ico").write_bytes(directory + b"".join(images))


if __name__ == "__main__":
    main()
