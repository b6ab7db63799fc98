# shellcheck shell=bash
# Refuses a command that cannot work here, before anything is installed or built: on the wrong system, without a
# program, or with one that is too old. assets/docs/systems.md has the same facts for users.

# Commands that need Linux: the command, its argument ("*": any, "-": none), and the reason.
linux_only="
  check    *             it starts and confines child processes
  cluster  *             it uses Linux's sockets and signals
  desktop  --attach      it watches the processes of a cluster
  desktop  --check       it starts and confines child processes
  grade    --programs    it starts and confines child processes
  grade    --gradescope  the autograder is a Linux program
  test     --full        its suites use Linux's tools
  test     --all         its suites use Linux's tools
  test     --long        its suites use Linux's tools
  bench    *             the benchmarks use Linux's system calls
  package  -             it makes Debian packages
  package  --windows     it uses Linux's MinGW-w64
  build    windows       it uses Linux's MinGW-w64"

# check_system COMMAND ARGUMENT...
check_system() {
  local command=$1 name wanted reason argument
  shift
  case $command in help | --help | -h | version | --version | -V) return 0 ;; esac
  case $(uname -s) in
    Linux) return 0 ;;
    MINGW* | MSYS* | CYGWIN*)
      fail "this launcher does not run on Windows. Use it in WSL, where \"./raftarium package --windows\" makes" \
        "programs for Windows. See assets/docs/systems.md."
      ;;
  esac
  while read -r name wanted reason; do
    [ "$name" = "$command" ] || continue
    if [ "$wanted" = '*' ] || [ "$wanted:$#" = -:0 ]; then needs_linux "$command" "$reason"; fi
    for argument in "$@"; do
      if [ "${argument%%=*}" = "$wanted" ]; then needs_linux "$command $wanted" "$reason"; fi
    done
  done <<<"$linux_only"
}

# needs_linux WHAT REASON
needs_linux() { fail "$1 works only on Linux, because $2. See assets/docs/systems.md."; }

# program_of PACKAGE: prints the program that builds call. Prints nothing for a library.
program_of() {
  case $1 in
    cmake | esbuild | mkdocs) echo "$1" ;;
    ninja-build) echo ninja ;;
    nodejs) echo node ;;
    g++) echo "${CXX:-c++}" ;;
    g++-mingw-*) command -v x86_64-w64-mingw32-g++-posix || echo x86_64-w64-mingw32-g++ ;;
    # The same places as in web/emscripten.cmake.
    emscripten) PATH=$PATH:${EMSDK:-}/upstream/emscripten:/usr/lib/emscripten command -v em++ || echo em++ ;;
  esac
}

# check_programs PACKAGE...: fails if the program of one of them is missing.
check_programs() {
  local package program missing=''
  for package in "$@"; do
    program=$(program_of "$package")
    [ -n "$program" ] || continue
    # CXX may have arguments.
    if command -v "$program" >/dev/null || command -v "${program%% *}" >/dev/null; then continue; fi
    missing="$missing${missing:+, }$program"
  done
  [ -n "$missing" ] || return 0
  if has_apt; then
    tell "The packages are installed, so check PATH and CXX, or reinstall the package with apt-get install --reinstall."
  else
    name_packages "$@"
  fi
  if [[ $missing == *em++* ]]; then tell "Not every system has a package of Emscripten. $(remedy Emscripten)"; fi
  fail "not installed, or not on PATH: $missing"
}

# minimum TOOL: prints its oldest version that works.
minimum() {
  case $1 in
    CMake) sed -n 's/^cmake_minimum_required(VERSION \([0-9.]*\).*/\1/p' CMakeLists.txt ;;
    g++) echo 16 ;;
    MinGW-w64) echo 12 ;;
    clang) echo 14 ;;
    "Apple clang") echo 15 ;;
    Emscripten) echo 3.1.6 ;;
    Node.js) echo 26 ;;
  esac
}

# remedy TOOL
remedy() {
  case $1 in
    CMake) echo "Get it from https://cmake.org/download/, or run .ci/tools, and put it first on PATH." ;;
    g++) echo "Install a newer compiler and name it, as in CC=gcc-16 CXX=g++-16, or run .ci/tools." ;;
    clang) echo "Install a newer compiler and name it in CXX." ;;
    "Apple clang") echo "Update Xcode or its Command Line Tools." ;;
    MinGW-w64) echo "Build the zip on Debian 12, Ubuntu 24.04 or newer." ;;
    Emscripten) echo "Activate an emsdk (https://emscripten.org), or put conda-forge's build first on PATH." ;;
    Node.js) echo "Get it from https://nodejs.org, or run .ci/tools, and put it first on PATH." ;;
  esac
}

# tool_of PACKAGE BANNER: prints its name in the two tables above. BANNER is what its program prints for --version.
tool_of() {
  case $1:$2 in
    cmake:*) echo CMake ;;
    g++:*"Apple clang"*) echo "Apple clang" ;;
    g++:*clang*) echo clang ;;
    g++:*) echo g++ ;;
    g++-mingw-*) echo MinGW-w64 ;;
    emscripten:*) echo Emscripten ;;
    nodejs:*) echo Node.js ;;
  esac
}

# version_in TEXT: prints the first version in its first line, outside parentheses and without Debian's epoch.
# "c++ (Ubuntu 11.4.0-1ubuntu1~22.04) 11.4.0" and "4:11.4.0-1ubuntu1" both give 11.4.0.
version_in() {
  awk 'NR == 1 {
    gsub(/[(][^)]*[)]/, "")
    for (at = 1; at <= NF; at++) {
      sub(/^(v|[0-9]+:)/, "", $at)
      if (match($at, /^[0-9]+([.][0-9]+)*/)) { print substr($at, 1, RLENGTH); exit }
    }
  }' <<<"$1"
}

# is_older VERSION MINIMUM
is_older() {
  awk -v version="$1" -v minimum="$2" 'BEGIN {
    split(version, has, ".")
    count = split(minimum, needs, ".")
    for (at = 1; at <= count; at++) if (has[at] + 0 != needs[at] + 0) exit (has[at] + 0 > needs[at] + 0)
    exit 1
  }'
}

# check_versions PACKAGE...: names every program that is too old, and then fails. For a program that is not installed,
# the version that apt would install counts. A version that cannot be read passes.
check_versions() {
  local package program banner source found tool seen=' ' status=0
  for package in "$@"; do
    [[ -n $(tool_of "$package" '') && $seen != *" $package "* ]] || continue
    seen="$seen$package "
    program=$(program_of "$package")
    banner=''
    if source=$(command -v "$program"); then
      source="$source is"
      banner=$("$program" --version 2>/dev/null </dev/null) || true
    elif has_apt && ! there_already "$package"; then
      source="apt would install"
      banner=$(apt-cache show --no-all-versions "$package" 2>/dev/null | sed -n 's/^Version: //p') || true
    fi
    found=$(version_in "$banner")
    tool=$(tool_of "$package" "$banner")
    if [ -n "$found" ] && is_older "$found" "$(minimum "$tool")"; then
      tell "$tool $(minimum "$tool") or newer is needed, but $source version $found."
      tell "  $(remedy "$tool")"
      status=1
    fi
  done
  ((status == 0)) || fail "stopped, because these tools are too old. See assets/docs/systems.md."
}
