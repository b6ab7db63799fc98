"""quiet_raft.py OMITTED [MISTAKE]: paper_raft.py, but it does not report everything.

OMITTED has events and fields with commas between them. With "@follower" among them, only followers omit them.
"""
import sys

sys.dont_write_bytecode = True
OMITTED = sys.argv.pop(1).split(",")
from paper_raft import Raft  # noqa: E402


def without_omitted(fields):
    return {name: [without_omitted(entry) for entry in value] if name == "entries" else value
            for name, value in fields.items() if name not in OMITTED}


class QuietRaft(Raft):
    def tell(self, event, **fields):
        if "@follower" in OMITTED and self.role != "follower":
            super().tell(event, **fields)
        elif event not in OMITTED:
            super().tell(event, **without_omitted(fields))


if __name__ == "__main__":
    QuietRaft().run()
