# The benchmarks of `./raftarium bench [NAME] [--json] [--against COMMIT]`, sourced by it.
#
# Every executable raftarium-bench-NAME below tests/ is a benchmark, and so is the page. If running one takes more
# than calling it, there is a function bench_NAME here. It gets the options and returns 1 after a regression.

bench_json=()
bench_against=

# Checks for a peer or a tool without installing it.
has() { command -v "$1" >/dev/null; }
has_emscripten() { find_tool emscripten && find_tool nodejs; }

# The --peer options, one for each rival of a benchmark.
peers=()

# peer NAME COMMAND...: builds a rival's program and adds it under this name.
peer() {
  local name=$1 program=$2
  shift 2
  mkdir -p build/bench
  if "$@" >"build/bench/$program.log" 2>&1; then
    peers+=(--peer "$name=build/bench/$program")
  else
    say "$name: its program cannot be built; build/bench/$program.log says why" >&2
  fi
}

# etcd NAME: adds tests/bench/etcd_NAME as a rival.
etcd() {
  if has go && [ -d /usr/share/gocode/src/go.etcd.io/etcd/raft ]; then
    peer "etcd 3.4" "etcd_$1" env GO111MODULE=off GOPATH=/usr/share/gocode GOCACHE="$root/build/bench/go" \
      go build -o "build/bench/etcd_$1" "./tests/bench/etcd_$1"
  else
    say "Without etcd, for want of: apt-get install golang-go golang-etcd-server-dev" >&2
  fi
}

# canonical NAME: adds tests/bench/canonical_NAME as a rival.
canonical() {
  if [ -f /usr/include/raft.h ]; then
    peer "canonical raft" "canonical_$1" c++ -O2 -std=gnu++20 "tests/bench/canonical_$1/main.cpp" -lraft \
      -o "build/bench/canonical_$1"
  else
    say "Without canonical raft, for want of: apt-get install libraft-dev" >&2
  fi
}

# wasm NAME: adds the same benchmark as WebAssembly, run by node.
wasm() {
  if has_emscripten; then
    build wasm "raftarium-bench-$1" >&2 || return 0
    peers+=(--peer "WebAssembly=node build/wasm/bin/raftarium-bench-$1.js --once")
  else
    say "Without WebAssembly, for want of: the tools that ./raftarium web installs" >&2
  fi
}

bench_wal() {
  etcd wal
  build/release/bin/raftarium-bench-wal "${bench_json[@]}" "${peers[@]}"
}

bench_core() {
  etcd core
  canonical core
  wasm core
  build/release/bin/raftarium-bench-core "${bench_json[@]}" "${peers[@]}"
}

bench_world() {
  canonical world
  wasm world
  build/release/bin/raftarium-bench-world "${bench_json[@]}" "${peers[@]}"
}

bench_measure() {
  wasm measure
  build/release/bin/raftarium-bench-measure "${bench_json[@]}" "${peers[@]}"
}

bench_whatif() {
  if has_emscripten; then
    build wasm raftarium-bench-whatif >&2 || return 1
    node build/wasm/bin/raftarium-bench-whatif.js "${bench_json[@]}"
  else
    say "Natively, for want of: the tools that ./raftarium web installs" >&2
    build/release/bin/raftarium-bench-whatif "${bench_json[@]}"
  fi
}

bench_cluster() {
  has etcd || say "Without etcd, for want of: apt-get install etcd-server" >&2
  build/release/bin/raftarium-bench-cluster "${bench_json[@]}"
}

# earlier NAME: adds the same benchmark of the commit that --against names.
earlier() {
  local tree
  [ -n "$bench_against" ] || return 0
  tree=build/bench/$(git rev-parse --verify --quiet "$bench_against^{commit}") ||
    fail "bench: --against: expected a commit, got \"$bench_against\""
  mkdir -p "$tree"
  [ -f "$tree/raftarium" ] || git archive "$bench_against" | tar -x -C "$tree"
  (cd "$tree" && cmake --preset release "-DRAFTARIUM_DEPS_DIR=$root/build/_deps" &&
    cmake --build build/release --target "raftarium-bench-$1") >"$tree.log" 2>&1 ||
    fail "bench: $bench_against cannot be built; $tree.log says why"
  peers+=(--peer "an earlier commit=$tree/build/release/bin/raftarium-bench-$1 --once")
}

bench_viz() {
  local status=0
  earlier viz
  build/release/bin/raftarium-bench-viz "${bench_json[@]}" "${peers[@]}" || status=1
  if has_emscripten; then
    build wasm raftarium-bench-viz >&2 || return 1
    ((${#bench_json[@]})) || say && say "The same as WebAssembly, under node:" >&2
    node build/wasm/bin/raftarium-bench-viz.js "${bench_json[@]}" || status=1
  else
    say "WebAssembly beside it: the tools that ./raftarium web installs are missing" >&2
  fi
  if has Xvfb && has xdotool && has pytest; then
    build release raftarium-desktop >&2 || return 1
    say "The window itself, paused and untouched:" >&2
    pytest -qs tests/desktop/desktop.py::test_idles_when_nothing_moves >&2 || status=1
  else
    say "The window itself, paused and untouched: Xvfb, xdotool or pytest is missing" >&2
  fi
  return "$status"
}

bench_page() {
  if ! has_emscripten || ! has npm || ! has chromium; then
    say "The page in a browser: em++, npm and chromium are needed" >&2
    return 0
  fi
  build wasm raftarium-page >&2 || return 1
  step "compress" node web/scripts/compress.mjs build/wasm/page || return 1
  bash tests/web/run.sh --measure "${bench_json[@]}" build/wasm/page
}

run_benchmarks() {
  local wanted=() targets=() name names built status=0
  while (($# > 0)); do
    case $1 in
      --json) bench_json=(--json) ;;
      --against)
        (($# > 1)) || fail "bench: --against takes a commit"
        bench_against=$2
        shift
        ;;
      -*) fail "bench: unknown option \"$1\"; known: --json, --against" ;;
      *) wanted+=("$1") ;;
    esac
    shift
  done
  built=$(sed -n 's/.*NAME raftarium-bench-\([a-z]*\).*/\1/p' tests/*/CMakeLists.txt | sort -u)
  names=$(printf '%s\n' "$built" page | sort)
  ((${#wanted[@]})) || mapfile -t wanted <<<"$names"
  for name in "${wanted[@]}"; do
    grep -qx "$name" <<<"$names" || fail "bench: there is no \"$name\"; known: $(paste -sd, <<<"$names")"
  done
  # shellcheck disable=SC2086
  need $packages_native >&2
  mapfile -t targets < <(printf '%s\n' "${wanted[@]}" | grep -Fx "$built" | sed 's/^/raftarium-bench-/')
  ((${#targets[@]} == 0)) || build release "${targets[@]}" >&2
  for name in "${wanted[@]}"; do
    peers=()
    if declare -F "bench_$name" >/dev/null; then
      "bench_$name" || status=1
    else
      "build/release/bin/raftarium-bench-$name" "${bench_json[@]}" || status=1
    fi
  done
  return "$status"
}
