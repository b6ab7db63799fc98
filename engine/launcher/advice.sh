# shellcheck shell=bash
# Explains why a step has failed, and what to do next.

# A pattern for the step's log, then the cause and the next step. The first row that matches counts.
known_failures='
No space left on device|enough free space|Disk quota exceeded
  The disk is full. Free a few gigabytes, and run this command again.
Killed signal|Killed$|Killed: 9|SIGKILL|out of memory|memory exhausted|Cannot allocate memory
  The memory ran out. Close other programs, or run this command again with CMAKE_BUILD_PARALLEL_LEVEL=1.
dpkg was interrupted
  An earlier installation was interrupted. Run "sudo dpkg --configure -a", and then this command again.
Unable to locate package|has no installation candidate
  apt does not know a package. Check its sources (Ubuntu needs "universe"), and run this command again.
Unmet dependencies|unmet dependencies|held broken packages
  Installed packages conflict with these. Run "sudo apt-get --fix-broken install", and then this command again.
Failed to fetch compiler version
  Emscripten does not start. Delete the folder build/tools, or activate your emsdk again.
PackagesNotFound|nothing provides|does not exist .perhaps a typo
  The tool was not found. Check ~/.condarc for an offline mode or a mirror, or put the tool on PATH yourself.
Failed to fetch [a-z+]+:|Unable to fetch|could not be fetched|Download error|CondaHTTPError|CondaSSLError
  A download failed. Check your network and proxy, and run this command again.
Could not get lock
  Another program still holds the lock of the package manager. Run this command again once it has finished.
Permission denied|Read-only file system
  A file cannot be written, perhaps after a run with sudo. Make the folder build yours, or delete it.
CMakeCache.txt directory .* is different|Does not match the generator|does not match the source
  The build folder was made elsewhere or by another tool. Delete the folder build, and run this command again.
\[-Werror
  A warning counts as an error, because RAFTARIUM_STRICT is set. Fix the warning, or unset that variable.
cannot find -l(c|m|z|stdc..)(:|$)
  The autograder needs static libraries. On Fedora: dnf install glibc-static libstdc++-static zlib-static
was not found|Could NOT find|Could not find
  A library or a tool is missing. Install it (see assets/docs/systems.md), and run this command again.'

# advise LOG
advise() {
  local pattern advice
  # With many jobs, the first error can be far above the end of the log.
  awk '/(^|[ :])([Ee]rror[: ]|E: )/ && !/^\[/ { print "The first error: " substr($0, 1, 300); exit }' "$1" >&2
  while read -r pattern && read -r advice; do
    if grep -qE -- "$pattern" "$1"; then
      tell "$advice"
      return
    fi
  done <<<"${known_failures#?}"
  tell "If you have changed no source, delete the folder build and try again. If that fails too, report it with $1."
}
