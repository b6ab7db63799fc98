# `./raftarium test`: installs packages, builds what the chosen suites need, and runs them with CTest. The suites
# themselves are in suites.cmake.

suites_of() { tr -s '\n ' ' ' <tests/suites.cmake | sed "s/.* set($1_suites \([^)]*\)).*/\1/"; }
quick_suites=$(suites_of quick)
default_suites="$quick_suites $(suites_of default)"
full_suites=$(suites_of full)
long_suites=$(suites_of long)
named_suites=$(suites_of named)
early_suites=$(suites_of early)

# Leaves out those of the caller's `suites` that need Linux. Fails if that leaves none.
keep_portable_suites() {
  local suite portable=() others=''
  for suite in "${suites[@]}"; do
    if [[ " $(suites_of portable) " == *" $suite "* ]]; then portable+=("$suite"); else others="$others $suite"; fi
  done
  ((${#portable[@]} > 0)) || needs_linux "test$others" "it uses Linux's tools"
  [ -z "$others" ] || tell "Left out, because they need Linux:$others"
  suites=("${portable[@]}")
}

# run_stage SUITE...: builds and runs them. Adds CTest's report to the caller's `reports`. Fails if the build
# does. A failed test sets the caller's `status`.
run_stage() {
  local report=$root/build/logs/ctest-$$-${#reports[@]}.xml limit=10000000
  reports+=("$report")
  build release "${@/#/suite-}" || return
  # The first variable is for the builds that CTest starts.
  CMAKE_BUILD_PARALLEL_LEVEL=$(build_jobs release) \
    ctest --test-dir build/release -C "$configuration" -L "^($(tr ' ' '|' <<<"$*"))\$" \
    -j "${CTEST_PARALLEL_LEVEL:-$(usable_cores)}" --output-on-failure --no-label-summary --no-tests=error \
    --output-junit "$report" --test-output-size-passed $limit --test-output-size-failed $limit \
    --test-output-truncation middle || status=$?
}

count_cases() { python3 tests/count_cases.py "$status" "${reports[@]}"; }

run_suites() {
  local suites=() otherwise=$default_suites configuration=named packages=$packages_tests began=$SECONDS suite status=0
  local early=() later=() reports=() is_brief='' preset
  local all="$default_suites $full_suites $long_suites $named_suites"
  for suite in "$@"; do
    case $suite in
      --quick) read -ra suites <<<"$quick_suites" ;;
      --full) read -ra suites <<<"$full_suites" ;;
      --all) read -ra suites <<<"$default_suites $full_suites" ;;
      --long) configuration=long otherwise="$default_suites $full_suites $long_suites" ;;
      *)
        [[ " $all " == *" $suite "* ]] ||
          fail "test: unknown suite \"$suite\"; known: $all, --quick, --full, --all and --long"
        suites+=("$suite")
        ;;
    esac
  done
  ((${#suites[@]} > 0)) || read -ra suites <<<"$otherwise"
  if [[ -z ${RAFTARIUM_LONG:-} && ($# == 0 || $* == --quick) ]]; then
    export RAFTARIUM_BRIEF=1
    is_brief=1
  fi
  [ "$(uname -s)" = Linux ] || keep_portable_suites

  for suite in "${suites[@]}"; do
    [[ " $default_suites " == *" $suite "* ]] || packages=$packages_full
  done
  if [[ " ${suites[*]} " == *" visit "* ]]; then packages+=" $packages_visit"; fi
  if [[ " ${suites[*]} " == *" wine "* ]]; then packages+=" $packages_wine"; fi
  if [[ " ${suites[*]} " == *" wayland "* ]]; then packages+=" weston"; fi
  if [[ " ${suites[*]} " == *" fresh "* ]]; then packages+=" $packages_fresh"; fi
  # shellcheck disable=SC2086
  need $packages_native $packages
  for preset in debug o3 wasm page windows asan tsan clang; do # CTest configures these
    if [[ "$packages_native $packages " == *" $(compiler_of $preset)"[[:space:]]* ]]; then
      notice_compiler $preset
    fi
  done
  # The packages are installed now, so a suite that lacks its compiler must not pass as skipped.
  export RAFTARIUM_REQUIRE_TOOLS=${RAFTARIUM_REQUIRE_TOOLS-1}
  if [ -z "${CCACHE_DISABLE:-}" ] && command -v ccache >/dev/null; then
    export RAFTARIUM_LINT_CACHE=${RAFTARIUM_LINT_CACHE:-$(ccache --get-config cache_dir)/raftarium-lint}
  fi

  # Most of the wait is for compilers, so a brief run gives a first verdict before it builds the unit tests.
  for suite in "${suites[@]}"; do
    if [[ -n $is_brief && " $early_suites " == *" $suite "* ]]; then early+=("$suite"); else later+=("$suite"); fi
  done
  local afterwards='A first verdict follows after that.'
  if ((${#later[@]} == 0)); then
    later=("${early[@]}")
  elif ((${#early[@]} > 0)); then
    run_stage "${early[@]}" || { count_cases; return; }
    say "First verdict, of ${early[*]} ($((SECONDS - began)) s): $(count_cases | tail -n 1). Next: ${later[*]}"
  fi
  afterwards='The tests run after that.'
  if [ -n "$is_brief" ]; then afterwards="The tests then run for about $(in_words "$(default_tests_seconds)")."; fi
  if [[ " ${later[*]} " == *" visit "* && ! -d build/wasm/page ]]; then
    afterwards+=" Building the page for them takes extra time."
  fi
  run_stage "${later[@]}" || status=$?
  say "Suites: ${suites[*]} ($((SECONDS - began)) s)"
  count_cases || status=1
  rm -f "${reports[@]}"
  ((status == 0))
}
