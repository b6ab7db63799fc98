"""`./raftarium format`: formats the C++ files that the suite lint checks, and new ones that git does not know yet."""

import subprocess
import sys

import history
import tools
from source import CPP, ROOT

added = history.added_since(ROOT, history.CPP_SINCE)
if added is None:
    sys.exit(f"format: only files added after commit {history.CPP_SINCE} are formatted, and this clone lacks that "
             "history. Run: git fetch --unshallow")
unknown = subprocess.check_output(["git", "ls-files", "-z", "--others", "--exclude-standard"], cwd=ROOT, text=True)
paths = [path for path in added + unknown.split("\0") if path.endswith(CPP)]
sys.exit(subprocess.call([tools.clang_tool("clang-format"), "-i", *paths], cwd=ROOT))
