# The suites of `./raftarium test`, sourced by it. The quickest come first, so that most mistakes show within minutes.

passed=0
failed=0
skipped=0
failures=()

# `./raftarium test` runs the verdict: whether this build can be trusted. --full runs the slower suites, and --all
# both.
quick_suites="style launcher unit transcripts scenarios kill"
verdict_suites="$quick_suites visit"
full_suites="tidy-new tools systems windows hunt check desktop cluster incidents golden consumer wasm web asan fuzz"
long_suites="safety bugs etcd o3 tsan wine macos conda"
named_suites="debug tidy"  # run only by their names
# These mostly wait, so the next suite starts beside them. Programs that draw use a core even while they wait, so only
# work of the lowest priority runs beside those.
patient_suites="launcher desktop cluster incidents golden"

# count NAME COMMAND...: runs a program whose last line is "N passed, N failed", perhaps with ", N skipped". As many
# run at a time as there are cores. `finish` waits for them and adds up their results.
counted=()
count() {
  local name=$1 log
  shift
  log=$(log_of "$name")
  while (($(jobs -rp | wc -l) >= $(nproc))); do wait -n; done
  logged "$log" "$@" &
  counted+=("$name" "$log")
}

# aside NAME COMMAND...: the same for checks that only read sources. They run at the lowest priority beside all other
# suites, and the end of the run waits for them.
aside=()
aside_jobs=()
aside() {
  local name=$1 log
  shift
  log=$(log_of "$name")
  # Started by a subshell, so that `wait` does not wait for it.
  aside_jobs+=("$(logged "$log" nice -n 19 env "$huge_pages" "$@" >/dev/null 2>&1 & echo $!)")
  aside+=("$name" "$log")
}

log_of() {
  local log
  mkdir -p build/logs
  log=build/logs/test-$(tr -c 'a-z0-9\n' '-' <<<"${1,,}").log
  rm -f "$log.status"
  echo "$log"
}

# logged LOG COMMAND...
logged() {
  local log=$1
  shift
  SECONDS=0
  "$@" >"$log" 2>&1 </dev/null
  echo "$? $SECONDS" >"$log.status"
}

# finish: waits for the programs of `count`, and reports them in the order of their start.
finish() {
  wait
  local at
  for ((at = 0; at < ${#counted[@]}; at += 2)); do add_up "${counted[at]}" "${counted[at + 1]}"; done
  counted=()
}

# add_up NAME LOG: adds a program's results to the totals, and shows its output if something failed.
add_up() {
  local name=$1 log=$2 status=killed seconds=0 last
  if [ -f "$log.status" ]; then read -r status seconds <"$log.status"; fi
  last=$(tail -n 1 "$log")
  if [[ $last =~ ^([0-9]+)\ passed,\ ([0-9]+)\ failed(,\ ([0-9]+)\ skipped)?$ ]]; then
    local ok=${BASH_REMATCH[1]} bad=${BASH_REMATCH[2]}
    passed=$((passed + ok))
    failed=$((failed + bad))
    skipped=$((skipped + ${BASH_REMATCH[4]:-0}))
    if ((bad == 0)) && [ "$status" = 0 ]; then
      local verdict="ok  " left_out=${BASH_REMATCH[3]}
      if ((ok == 0)) && [ -n "$left_out" ]; then verdict=skip; fi
      say "$verdict $name: $ok passed$left_out ($seconds s)"
      grep -i '^skipped' "$log" | sed 's/^/     /'
      return 0
    fi
    ((bad > 0)) || failed=$((failed + 1))
  else
    failed=$((failed + 1))
  fi
  failures+=("$name")
  say "FAIL $name (exit $status, $seconds s). In $log:"
  grep -A 6 -E '^(FAILED|FAIL|TEST CASE:)' "$log" | head -n 40 | cut -c 1-300 | sed 's/^/     /'
  say "     and its end:"
  tail -n 60 "$log" | sed 's/^/     /'
  return 0
}

# skip NAME WHY
skip() {
  say "skip $1: $2"
  skipped=$((skipped + 1))
}

# built NAME PRESET TARGET...: builds. A failed build counts as a failed test, and the caller skips its suite.
built() {
  local name=$1
  shift
  if build "$@"; then return 0; fi
  failed=$((failed + 1))
  failures+=("$name")
  return 1
}

# ahead PRESET TARGET...: builds at the lowest priority, in the time that other suites spend waiting. The suite that
# needs the targets waits for this build's lock, builds the rest, and reports any errors.
ahead() {
  local preset=$1
  shift
  command -v flock >/dev/null || return 0
  configure "$preset"
  (flock "build/logs/$preset.lock" nice -n 19 env "$huge_pages" cmake --build "build/$preset" --target "$@" \
    >"build/logs/ahead-$preset.log" 2>&1 </dev/null &)
}

# programs PRESET GROUPS [RUNNER...]: runs a preset's test programs of these groups: engine, screen or tools. The
# longest are at the end of tests.txt and start first, so that none of them runs alone at the end.
programs() {
  local preset=$1 groups=$2 group program name
  shift 2
  while read -r group program; do
    name=$(basename "$program" .js)
    if [[ " $groups " == *" $group "* ]]; then count "$preset ${name#raftarium-test-}" "$@" "$program"; fi
  done < <(tac "build/$preset/tests.txt")
}

# digests PRESET COMMAND...: plays every scenario with this build. The digests must equal those of the release build.
digests() {
  local preset=$1
  shift
  mkdir -p build/digests
  count "scenarios: $preset" python3 tests/scenarios/judge.py "$preset" build/digests "$@"
}

suite_style() {
  count "style" python3 tests/style/style.py
  count "scripts of the page" bash tests/web/run.sh --lint
}

suite_launcher() {
  built "launcher" release raftarium-cli || return 0
  count "launcher" python3 tests/launcher/launcher.py build/release/bin/raftarium-cli
}

suite_unit() {
  built "release tests" release raftarium-engine-tests raftarium-screen-tests || return 0
  # The longest sizes of storms, for this build only.
  if [ -n "$longest" ]; then
    local -x RAFTARIUM_STORMS=${RAFTARIUM_STORMS:-1-10000} RAFTARIUM_SUCCESSIONS=${RAFTARIUM_SUCCESSIONS:-1-10000}
    local -x RAFTARIUM_HUNTS=${RAFTARIUM_HUNTS:-1-2000} RAFTARIUM_LONG=1
  fi
  RAFTARIUM_MORE_SCENARIOS=${RAFTARIUM_MORE_SCENARIOS:-$root/tests/scenarios/reported} programs release "engine screen"
}

# The unit tests of engine/tools, the fuzzers' corpus, the commands `logs` and `grade`, and the files of all commands.
suite_tools() {
  built "tests of the tools" release raftarium-tools-tests raftarium-cli || return 0
  if [ -n "$longest" ]; then local -x RAFTARIUM_LONG=1; fi
  programs release tools
  count "logs" python3 tests/logs/logs.py build/release/bin/raftarium-cli
  count "output" python3 tests/output/output.py build/release/bin/raftarium-cli
  count "grading" python3 tests/grading/grading.py build/release/bin/raftarium-cli
}

suite_transcripts() {
  built "transcripts" release raftarium-transcripts || return 0
  count "our own transcripts" build/release/bin/raftarium-transcripts tests/datadriven/testdata
  if [ -n "${RAFTARIUM_ETCD_TESTDATA:-}" ]; then
    count "etcd's transcripts" build/release/bin/raftarium-transcripts "$RAFTARIUM_ETCD_TESTDATA"
  else
    skip "etcd's transcripts" "RAFTARIUM_ETCD_TESTDATA is not set (a checkout of etcd-io/raft will do)"
  fi
}

suite_scenarios() {
  built "scenarios" release raftarium-cli || return 0
  digests release build/release/bin/raftarium-cli
  count "library" python3 tests/scenarios/library.py build/release/bin/raftarium-cli
  count "examples" python3 tests/scenarios/examples.py build/release/bin/raftarium-cli
  count "twins" python3 tests/scenarios/twins.py build/release/bin/raftarium-cli
  count "the newest version" python3 tests/scenarios/newest.py
  count "needed" python3 tests/scenarios/needed.py build/release/bin/raftarium-cli
  count "results" python3 tests/scenarios/results.py build/release/bin/raftarium-cli
  count "what earlier builds wrote" python3 tests/released/released.py build/release/bin/raftarium-cli
  count "schema" python3 tests/scenarios/schema.py build/release/bin/raftarium-cli
  count "traces for etcd's specification" python3 tests/scenarios/traces.py build/release/bin/raftarium-cli
}

# RAFTARIUM_KILL_ROUNDS sets the number of rounds.
suite_kill() {
  built "kill" release raftarium-cli || return 0
  count "kill -9" python3 tests/kill/kill_loop.py --rounds "${RAFTARIUM_KILL_ROUNDS:-20}" \
    build/release/bin/raftarium-cli
  count "damage on disk" python3 tests/kill/damage.py build/release/bin/raftarium-cli
}

# One visit to the page in Chromium, as `./raftarium web` serves it first.
suite_visit() {
  built "page for a visit" page raftarium-first-visit || return 0
  count "a visit to the page" bash tests/web/run.sh --only "visit: " build/page/first-visit
}

# storms PRESET COMMAND...: plays RAFTARIUM_DIGEST_SEEDS storms. Their digests must equal those of the release build.
storms() {
  local preset=$1
  shift
  mkdir -p build/digests
  count "storms: $preset" python3 tests/hunt/digests.py "$preset" build/digests "${RAFTARIUM_DIGEST_SEEDS:-200}" "$@"
}

# experiments PRESET COMMAND...: asks every question of `measure`. Each run must equal that of the release build.
experiments() {
  local preset=$1
  shift
  mkdir -p build/digests
  count "experiments: $preset" python3 tests/measure/digests.py "$preset" build/digests "$@"
}

suite_hunt() {
  built "hunt" release raftarium-cli || return 0
  storms release build/release/bin/raftarium-cli
  experiments release build/release/bin/raftarium-cli
  count "fuzz, explore and bugs" python3 tests/hunt/commands.py build/release/bin/raftarium-cli
  count "measure" python3 tests/measure/commands.py build/release/bin/raftarium-cli
}

suite_check() {
  built "check" release raftarium-cli raftarium-engine-node || return 0
  count "programs of others" python3 tests/check/check.py build/release/bin ${longest:+--long}
}

# as_test COMMAND...: a command that passes if it ends with 0.
as_test() {
  if "$@"; then echo "1 passed, 0 failed"; else echo "0 passed, 1 failed"; fi
}

# Searches the correct engine for counterexamples.
suite_safety() {
  built "safety" release raftarium-cli || return 0
  count "random runs" as_test build/release/bin/raftarium-cli fuzz --seeds 1..200000 --out build/logs
  count "grid of explorations" python3 tests/hunt/grid.py build/release/bin/raftarium-cli
}

suite_bugs() {
  built "bugs" release raftarium-cli || return 0
  count "every bug is hunted" as_test build/release/bin/raftarium-cli bugs --check
}

# Compares simulated failovers with those of a real etcd.
suite_etcd() {
  built "etcd" release raftarium-cli || return 0
  count "failovers of a real etcd" python3 tests/measure/etcd.py build/release/bin/raftarium-cli
}

# The release is built with -O2, but other projects build the library with -O3.
suite_o3() {
  built "-O3" o3 raftarium-cli || return 0
  digests o3 build/o3/bin/raftarium-cli
  storms o3 build/o3/bin/raftarium-cli
  experiments o3 build/o3/bin/raftarium-cli
}

suite_systems() {
  count "other systems" python3 tests/systems/systems.py ${longest:+--long}
}

suite_windows() {
  built "sources for Windows" windows raftarium-generated || return 0
  count "sources for Windows" python3 tests/windows/compiles.py build/windows
}

# The zip for Windows, as its users get it.
suite_wine() {
  built "zip for Windows" windows raftarium-zip || return 0
  built "programs to compare the zip with" release raftarium-cli raftarium-desktop || return 0
  local zip=build/packages/raftarium-$version-windows.zip
  count "Windows: the zip" python3 tests/windows/contents.py "$zip"
  count "Windows: the command line" python3 tests/windows/commands.py build/release/bin/raftarium-cli "$zip"
  count "Windows: the window" python3 tests/windows/window.py build/release/bin "$zip"
}

# from_conda SUITE NAME PACKAGE...: sets `environment` to a folder with these packages of conda-forge, and installs them
# the first time. If that is impossible, the caller skips its suite. RAFTARIUM_CONDA_DIR holds the environments.
from_conda() {
  local suite=$1
  environment=${RAFTARIUM_CONDA_DIR:-$root/build/_deps/conda}/$2
  shift 2
  if [ -s "$environment/conda-meta/history" ]; then return 0; fi
  if ! command -v micromamba >/dev/null; then
    skip "$suite" "micromamba is not installed"
    return 1
  fi
  if step "micromamba: $suite" micromamba create -y -p "$environment" --override-channels -c conda-forge "$@"; then
    return 0
  fi
  rm -rf "$environment"
  failed=$((failed + 1))
  failures+=("$suite")
  return 1
}

suite_macos() {
  local environment
  from_conda macos zig zig=0.15 cli11 nlohmann_json || return 0
  count "compiling for macOS" python3 tests/systems/macos.py "$environment" build/macos
}

# conda_page NAME VARIABLE=VALUE...: builds the published page with these variables, and visits it.
conda_page() {
  local name=$1 before=$failed
  shift
  count "build: $name" as_test env "$@" sh -c \
    'cmake --preset wasm -B build/conda && cmake --build build/conda --target raftarium-page raftarium-cli'
  finish
  ((failed == before)) || return 1
  count "a visit to the page: $name" bash tests/web/run.sh --only "visit: " build/conda/page
  finish
}

# Recent tools, as other systems have them. Only the newer Binaryen can link for size.
suite_conda() {
  local environment path
  from_conda conda emsdk emscripten=4 cmake=4 ninja || return 0
  path=$environment/bin:$PATH
  from_conda conda binaryen "binaryen>=121" || return 0
  conda_page "Emscripten 4" PATH="$path" || return 0
  conda_page "Emscripten 4, newer Binaryen" PATH="$path" EM_BINARYEN_ROOT="$environment" || return 0
  # The build only warns if it cannot split a program.
  count "the page is split: conda" as_test compgen -G 'build/conda/page/*/raftarium.rest.wasm'
  digests conda node build/conda/bin/raftarium-cli.js
  storms conda node build/conda/bin/raftarium-cli.js
  experiments conda node build/conda/bin/raftarium-cli.js
}

# The searches, the real cluster and the window. A data race ends its program.
suite_tsan() {
  built "tsan" tsan raftarium-test-hunt raftarium-cli raftarium-cluster raftarium-history raftarium-slow-syncs \
    raftarium-desktop || return 0
  local -x TSAN_OPTIONS=halt_on_error=1
  count "tsan hunt" build/tsan/bin/raftarium-test-hunt
  experiments tsan build/tsan/bin/raftarium-cli
  count "tsan cluster" python3 tests/cluster/cluster.py --seconds 30 build/tsan/bin
  finish
  # Mesa is not built for the sanitizer, so it gets no threads.
  count "tsan desktop" env LP_NUM_THREADS=0 python3 tests/desktop/desktop.py build/tsan/bin/raftarium-desktop
}

# RAFTARIUM_CLUSTER_SECONDS sets the length of each run.
suite_cluster() {
  built "cluster" release raftarium-cluster raftarium-history raftarium-slow-syncs raftarium-cli || return 0
  local seconds=${RAFTARIUM_CLUSTER_SECONDS:-30}
  count "cluster" python3 tests/cluster/cluster.py --seconds "$seconds" build/release/bin
  count "cluster, its operation" python3 tests/cluster/operations.py build/release/bin
  count "cluster, its network cut" python3 tests/cluster/partitions.py --seconds "$seconds" build/release/bin
  local slow_seconds=60 costs=()
  if [ -n "$longest" ]; then slow_seconds=$((2 * seconds)) costs=(--seconds "$seconds" --overwrites 10000); fi
  count "cluster, its costs" python3 tests/cluster/costs.py "${costs[@]}" build/release/bin
  # Runs alone: it demands that the leader stays, and other tests can take the cores for longer than a timeout.
  finish
  count "cluster, its disks" python3 tests/cluster/disks.py --seconds "$slow_seconds" build/release/bin
  finish
}

# Breaks a real cluster of etcd in one way, chosen by RAFTARIUM_INCIDENT_SEED.
suite_incidents() {
  built "incidents" release raftarium-cli || return 0
  count "incidents" python3 tests/incidents/incidents.py build/release/bin/raftarium-cli \
    ${RAFTARIUM_INCIDENT_SEED:+--seed "$RAFTARIUM_INCIDENT_SEED"}
}

# Installs the library and the programs, and uses them as their users do.
suite_consumer() {
  built "consumer" release raftarium-cli raftarium-cluster raftarium-desktop || return 0
  count "consumer" python3 tests/consumer/consumer.py build/release ${longest:+--long}
}

suite_desktop() {
  built "desktop" release raftarium-desktop raftarium-cluster || return 0
  count "desktop" python3 tests/desktop/desktop.py build/release/bin/raftarium-desktop
  count "pictures and films" python3 tests/desktop/film.py build/release/bin/raftarium-desktop ${longest:+--long}
}

# `python3 tests/desktop/golden.py build/release/bin/raftarium-desktop --make` replaces the pictures.
suite_golden() {
  built "golden" release raftarium-desktop || return 0
  count "golden pictures" python3 tests/desktop/golden.py build/release/bin/raftarium-desktop
}

# Without any optimisation.
suite_debug() {
  built "debug" debug raftarium-cli || return 0
  digests debug build/debug/bin/raftarium-cli
}

# With the second compiler, both sanitizers and the libraries' assertions. Repetitive tests run fewer cases than in
# the release build, because they are slow here, and fewer still without --long. Only --long has the tests of the
# screen and of the tools; the suite fuzz still runs the tools' parsers with sanitizers.
asan_targets=(raftarium-engine-tests raftarium-cli raftarium-transcripts raftarium-fuzzers)

suite_asan() {
  built "asan" asan "${asan_targets[@]}" ${longest:+raftarium-tests} || return 0
  if [ -n "$longest" ]; then
    RAFTARIUM_STORMS=${RAFTARIUM_STORMS:-1-50} programs asan "engine screen tools"
  else
    RAFTARIUM_BRIEF=1 RAFTARIUM_STORMS=${RAFTARIUM_STORMS:-1-16} programs asan engine
  fi
  digests asan build/asan/bin/raftarium-cli
  storms asan build/asan/bin/raftarium-cli
  experiments asan build/asan/bin/raftarium-cli
  if [ -n "${RAFTARIUM_ETCD_TESTDATA:-}" ]; then
    count "asan etcd's transcripts" build/asan/bin/raftarium-transcripts "$RAFTARIUM_ETCD_TESTDATA"
  else
    skip "asan etcd's transcripts" "RAFTARIUM_ETCD_TESTDATA is not set"
  fi
}

# Equal digests cover the engine, so only --long has its unit tests. No digest covers the log reader. Also builds the
# page, which only the suite web needs, because its long link can run beside other compilers.
suite_wasm() {
  local tests=raftarium-tools-tests groups=tools
  if [ -n "$longest" ]; then tests=raftarium-tests groups="engine tools"; fi
  built "wasm" wasm raftarium-page "$tests" raftarium-cli || return 0
  programs wasm "$groups" node
  digests wasm node build/wasm/bin/raftarium-cli.js
  storms wasm node build/wasm/bin/raftarium-cli.js
  experiments wasm node build/wasm/bin/raftarium-cli.js
}

suite_web() {
  built "page" wasm raftarium-page || return 0
  built "grader" release raftarium-cli || return 0
  count "page" env RAFTARIUM_LONG="$longest" bash tests/web/run.sh build/wasm/page
}

# RAFTARIUM_FUZZ_SECONDS sets the seconds for each parser.
suite_fuzz() {
  built "fuzzers" asan raftarium-fuzzers || return 0
  count "fuzzing" python3 tests/fuzz/fuzz.py --seconds "${RAFTARIUM_FUZZ_SECONDS:-8}" build/asan/bin
}

# clang-tidy on the C++ files that the first release did not have, and each source compiled by itself. Both take only
# files whose code has changed since the commit below, so move it to each release. Without --long, only the sources
# that changed last are compiled by themselves. The suite tidy takes all files.
linted_up_to=f408af23

suite_tidy-new() {
  built "clang-tidy" clang raftarium-generated || return 0
  aside "clang-tidy" python3 tests/style/style.py --tidy build/clang --new --changed-since "$linted_up_to" --jobs 1
  local latest=(--latest 40)
  if [ -n "$longest" ]; then latest=(); fi
  aside "sources by themselves" python3 tests/style/style.py --sources build/clang --changed-since "$linted_up_to" \
    "${latest[@]}"
}

suite_tidy() {
  built "clang-tidy" clang raftarium-generated || return 0
  count "headers" python3 tests/style/style.py --headers build/clang
  count "sources by themselves" python3 tests/style/style.py --sources build/clang
  count "clang-tidy" python3 tests/style/style.py --tidy build/clang
}

# The longest sizes. Sizes that are set in the environment win.
longest=
long() {
  longest=1
  : "${RAFTARIUM_KILL_ROUNDS:=200}" "${RAFTARIUM_CLUSTER_SECONDS:=1800}" "${RAFTARIUM_FUZZ_SECONDS:=600}"
  : "${RAFTARIUM_DIGEST_SEEDS:=10000}"
}

run_suites() {
  local suites=() packages=$packages_full everything= suite
  local all="$verdict_suites $full_suites $long_suites $named_suites"
  while (($# > 0)); do
    case $1 in
      --quick) read -ra suites <<<"$quick_suites" ;;
      --full) read -ra suites <<<"$full_suites" ;;
      --all) read -ra suites <<<"$verdict_suites $full_suites" ;;
      --long)
        long
        everything="$verdict_suites $full_suites $long_suites"
        ;;
      *)
        [[ " $all " == *" $1 "* ]] || fail "test: unknown suite \"$1\"; known: $all, --quick, --full, --all and --long"
        suites+=("$1")
        ;;
    esac
    shift
  done
  if ((${#suites[@]} == 0)); then
    read -ra suites <<<"${everything:-$verdict_suites}"
    [ -n "$everything" ] || packages=$packages_verdict
  fi
  if [[ " ${suites[*]} " == *" wine "* ]]; then packages+=" $packages_wine"; fi
  # shellcheck disable=SC2086
  need $packages_native $packages_page $packages
  if [ -z "${CCACHE_DISABLE:-}" ] && command -v ccache >/dev/null; then
    export RAFTARIUM_LINT_CACHE=${RAFTARIUM_LINT_CACHE:-$(ccache --get-config cache_dir)/raftarium-lint}
  fi
  # A test that fails must not end the run.
  set +e
  local began=$SECONDS job
  for suite in "${suites[@]}"; do
    # check is the first suite that waits a lot.
    if [[ $suite == check && " ${suites[*]} " == *" asan "* ]]; then ahead asan "${asan_targets[@]}"; fi
    "suite_$suite"
    [[ " $patient_suites " == *" $suite "* ]] || finish
  done
  finish
  for job in "${aside_jobs[@]}"; do tail --pid="$job" -f /dev/null; done
  counted=("${aside[@]}")
  finish
  ((${#failures[@]} == 0)) || say "Failed: ${failures[*]}"
  say "Suites: ${suites[*]} ($((SECONDS - began)) s)"
  ((skipped == 0)) || say "$skipped skipped"
  say "$passed passed, $failed failed"
  ((failed == 0))
}
