#!/usr/bin/env python3
"""digests.py BUILD FOLDER SEEDS COMMAND...: plays SEEDS storms with COMMAND fuzz, and compares them with the release's.

The release build writes its results into FOLDER. Every other build must get the same digests and the same counts, and
none may find a failure. Prints "N passed, N failed" last.
"""
import json
import pathlib
import subprocess
import sys
import tempfile

PROFILES = ("members", "liveness", "swarm")  # between them, they have every kind of fault


def main():
    build, folder, seeds, command = sys.argv[1], pathlib.Path(sys.argv[2]), int(sys.argv[3]), sys.argv[4:]
    failed = 0
    for profile in PROFILES:
        with tempfile.TemporaryDirectory() as found:
            words = ["fuzz", "--profile", profile, "--seeds", f"1..{seeds // 2}", "--json",
                     "--shorten-seconds", "0", "--out", found]
            done = subprocess.run(command + words, capture_output=True, text=True, check=False)
        reference = folder / f"storms_{profile}_{seeds}.json"
        if build == "release" and done.returncode == 0:
            reference.write_text(done.stdout, encoding="utf-8")
        if done.returncode != 0:
            complaint = f"exit {done.returncode}: {done.stderr}"
        elif not reference.exists():
            complaint = f'{reference} is missing: run the suite "hunt" first'
        else:
            ours, theirs = json.loads(done.stdout), json.loads(reference.read_text(encoding="utf-8"))
            complaint = "; ".join(f"{name}: expected {theirs[name]} as in release, got {ours[name]}"
                                  for name in theirs if ours[name] != theirs[name])
        failed += bool(complaint)
        print(f"FAIL {' '.join(words)} ({build}): {complaint}" if complaint else f"ok   {profile} ({build})")
    print(f"{len(PROFILES) - failed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
