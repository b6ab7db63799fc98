#!/usr/bin/env bash
# CTest starts every test through this script, which decides what depends on the environment of the run:
#
#   run_test.sh [--needs=PROGRAM] [--short=A=b] [--long=A=b] [--background] ARGUMENT-OF-ENV...
#
# engine/cmake/RaftariumSuites.cmake explains the options. Exit status 77 means skipped.
set -eu

# `ctest -C long` sets the first variable.
if [ "${CMAKE_CONFIG_TYPE:-}" = long ]; then export RAFTARIUM_LONG=1; fi
unset CMAKE_CONFIG_TYPE
export PYTHONDONTWRITEBYTECODE=1
size=short
if [ -n "${RAFTARIUM_LONG:-}" ]; then size=long; fi
# CTest extends its timeout when it reads this line.
if env | grep -qE '^RAFTARIUM_(LONG|STORMS|SUCCESSIONS|HUNTS|IMPATIENT|[A-Z]+_(SECONDS|ROUNDS|SEEDS))=.'; then
  echo "Long run"
fi

needs() {
  local program
  for program in ${1//|/ }; do
    if PATH=$PATH:${EMSDK:-}/upstream/emscripten:/usr/lib/emscripten command -v "$program" >/dev/null; then return; fi
  done
  if [ -n "${RAFTARIUM_REQUIRE_TOOLS:-}" ]; then
    echo "${1//|/ or } is not installed"
    exit 1
  fi
  echo "skipped: ${1//|/ or } is not installed"
  exit 77
}

niceness=0
while [[ $1 == --* ]]; do
  value=${1#*=}
  case $1 in
    --needs=*) needs "$value" ;;
    --"$size"=*) [ -n "$(printenv "${value%%=*}")" ] || export "${value?}" ;;
    --background)
      niceness=19
      # Compilers run faster if malloc uses huge pages.
      export GLIBC_TUNABLES=${GLIBC_TUNABLES:-glibc.malloc.hugetlb=1}
      ;;
  esac
  shift
done
exec nice -n "$niceness" env "$@" </dev/null
