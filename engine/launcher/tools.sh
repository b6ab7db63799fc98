# shellcheck shell=bash
# Finds compilers and other tools that are new enough. assets/docs/systems.md has the same table for users.

# By Debian's names: the oldest version that works ("-": any), the megabytes of the download from conda-forge, and the
# package there.
tool_table="
  cmake                       4.4  60   cmake=4.4
  ninja-build                 -    10   ninja
  g++                         16   195  gxx_impl_PLATFORM=16
  nodejs                      26   50   nodejs=26
  esbuild                     -    5    esbuild
  emscripten                  4    468  emscripten=4
  g++-mingw-w64-x86-64-posix  15   120  gxx_impl_win-64=15
  clang-22                    22   245  clangxx=22 compiler-rt=22 lld=22
  clang-tidy-22               22   240  clang-tools=22 clang-22=22
  clang-format-22             22   95   clang-format=22"

# Links to the tools that PATH lacks, or has only under another name or behind an older version.
# shellcheck disable=SC2154  # the launcher sets `root`
tool_links=$root/build/tools/bin

# tool_row PACKAGE: sets `minimum`, `megabytes` and `conda_packages`. Fails if the package is not a tool.
tool_row() {
  local name
  # shellcheck disable=SC2034
  while read -r name minimum megabytes conda_packages; do
    if [ "$name" = "$1" ]; then return 0; fi
  done <<<"$tool_table"
  return 1
}

# programs_of PACKAGE: prints the names under which builds and tests call a tool. The first one is its main program.
programs_of() {
  case $1 in
    cmake) echo cmake cpack ctest ;;
    ninja-build) echo ninja ;;
    g++) echo c++ g++ cc gcc ;;
    nodejs) echo node npm npx ;;
    emscripten) echo em++ emcc em-config ;;
    g++-mingw-*) echo x86_64-w64-mingw32-{g++,gcc,ar,ranlib,windres,objdump,strip} ;;
    clang-22) echo clang++-22 ld.lld-22 ;;
    *) echo "$1" ;;
  esac
}

# program_of PACKAGE: prints its main program.
program_of() { programs_of "$1" | cut -d ' ' -f 1; }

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

# is_new_enough PACKAGE BANNER: BANNER is apt's version, or what a program prints for --version. One that names no
# version passes.
is_new_enough() {
  local found
  tool_row "$1"
  found=$(version_in "$2")
  [[ -n $found && $minimum != - ]] || return 0
  case $1:$2 in
    clang*) [ "${found%%.*}" = "$minimum" ] || return 1 ;; # each version formats and warns differently
    g++:*"Apple clang"*) minimum=17 ;;
    g++:*clang*) minimum=22 ;;
  esac
  awk -v version="$found" -v minimum="$minimum" 'BEGIN {
    split(version, has, ".")
    count = split(minimum, needs, ".")
    for (at = 1; at <= count; at++) if (has[at] + 0 != needs[at] + 0) exit (has[at] + 0 < needs[at] + 0)
  }'
}

# is_usable PACKAGE COMMAND...: true if the command starts, and is a version of the tool that is new enough.
is_usable() {
  local package=$1 banner
  shift
  banner=$("$@" --version 2>/dev/null </dev/null) && is_new_enough "$package" "$banner"
}

# other_places PACKAGE: prints where else its main program may be, if the first one on PATH is too old or absent.
other_places() {
  local name
  name=$(program_of "$1")
  case $1 in
    g++) type -aP g++ g++-{16..20} ;;
    clang*) type -aP "$name" "${name%-22}" ;;
    emscripten) PATH=$PATH:${EMSDK:-}/upstream/emscripten:/usr/lib/emscripten type -aP em++ ;;
    *) type -aP "$name" ;;
  esac | grep -vF -e "$tool_links/" -e /ccache/ || true # under another name, ccache would start another compiler
}

# link_tool PACKAGE PATH: links the tool's programs to its main program at PATH, and to those beside it.
link_tool() {
  local main name file=${2##*/}
  main=$(program_of "$1")
  mkdir -p "$tool_links"
  for name in $(programs_of "$1"); do
    case $name in
      "$main") ;;
      g++) ln -sf "$2" "$tool_links/$name" ;;
      cc | gcc) ln -sf "${2%/*}/${file/g++/gcc}" "$tool_links/$name" ;;
      *) ln -sf "${2%/*}/$name" "$tool_links/$name" ;;
    esac
  done
  # The main program comes last, because it marks the tool as complete.
  ln -sf "$2" "$tool_links/$main"
  hash -r
}

# find_tool PACKAGE: true if the machine has a usable version, which is then the first one on PATH.
find_tool() {
  local main name path
  if [[ $1 == g++ && -n ${CXX:-} ]]; then
    # shellcheck disable=SC2086  # CXX may have arguments
    is_usable g++ "$CXX" || is_usable g++ $CXX ||
      fail "CXX names \"$CXX\", which does not start or is too old. Unset CXX, or name GCC 16 or newer in it."
    return 0
  fi
  main=$(program_of "$1")
  if is_usable "$1" "$main"; then return 0; fi
  if [ -e "$tool_links/$main" ]; then
    for name in $(programs_of "$1"); do rm -f "$tool_links/$name"; done
    hash -r
  fi
  while IFS= read -r path; do
    if [ -n "$path" ] && is_usable "$1" "$path"; then
      link_tool "$1" "$path"
      return 0
    fi
  done <<<"$(other_places "$1")"
  return 1
}

# Puts the links first on PATH. Tools from conda-forge contain their own path, so a moved checkout loses them.
use_tool_links() {
  if [[ -f build/tools/checkout && $(<build/tools/checkout) != "$root" ]]; then
    tell "The checkout has moved from $(<build/tools/checkout). Its tools contain that path," \
      "so they must be installed again."
    rm -rf build/tools
  fi
  [[ $PATH == "$tool_links":* ]] || export PATH=$tool_links:$PATH
}

# describe_tools PACKAGE...: prints their main programs with the minimums, as in "cmake 4.4, ninja".
describe_tools() {
  local package text=''
  for package in "$@"; do
    tool_row "$package"
    case $package:$minimum in
      g++:*) if [ "$(uname -s)" = Darwin ]; then text+=", Apple clang 17"; else text+=", g++ $minimum"; fi ;;
      *:- | clang*) text+=", $(program_of "$package")" ;;
      *) text+=", $(program_of "$package") $minimum" ;;
    esac
  done
  echo "${text#, }"
}
