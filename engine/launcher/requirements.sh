# shellcheck shell=bash
# Refuses a command that cannot work on this system, before anything is installed or built. assets/docs/systems.md has
# the same facts for users.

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
