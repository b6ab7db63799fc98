# shellcheck shell=bash
# Configures and builds the presets of CMakePresets.json.

# Files that change when Debian, Fedora, Arch or Homebrew install a package.
installed_packages="/var/lib/dpkg/status /var/lib/rpm/rpmdb.sqlite /var/lib/pacman/local /opt/homebrew/Cellar
  /usr/local/Cellar"

# looked PRESET: true if it was configured after the last package was installed, and with the same RAFTARIUM_STRICT.
looked() {
  local list
  [ -f "build/$1/build.ninja" ] || return 1
  grep -qsxF "strict=${RAFTARIUM_STRICT:-}" "build/logs/$1.looked" || return 1
  for list in $installed_packages; do
    if [ "$list" -nt "build/logs/$1.looked" ]; then return 1; fi
  done
}

# compiler_of PRESET: prints the package of its compiler.
compiler_of() {
  case $1 in
    wasm | page) echo emscripten ;;
    windows) echo g++-mingw-w64-x86-64-posix ;;
    asan | tsan | clang) echo clang-22 ;;
    *) echo g++ ;;
  esac
}

# notice_compiler PRESET: deletes its folder if that was configured with another compiler, or before the checkout moved.
# CMake would keep the old compiler, and ninja its objects.
notice_compiler() {
  local package compiler path current folder=build/$1
  package=$(compiler_of "$1")
  compiler=$(program_of "$package")
  if [ "$package" = g++ ]; then compiler=${CXX:-$compiler}; fi
  path=$(type -P "$compiler" || type -P "${compiler%% *}") || return 0 # CXX may have arguments
  # shellcheck disable=SC2086
  current="$PWD $path $({ "$compiler" --version || $compiler --version; } 2>/dev/null </dev/null | sed -n 1p)"
  if grep -qsxF -- "$current" "$folder/compiler.txt"; then return 0; fi
  # A folder without the record was configured by hand or by an older launcher.
  if [ -f "$folder/CMakeCache.txt" ] && { [ -f "$folder/compiler.txt" ] ||
    ! grep -qF "=$path" "$folder/CMakeCache.txt"; }; then
    tell "The compiler is now $path, so $folder is built afresh."
    rm -rf "$folder"
  fi
  mkdir -p "$folder"
  echo "$current" >"$folder/compiler.txt"
}

# configure PRESET
configure() {
  local packages status=0
  make_log_folder
  notice_compiler "$1"
  if looked "$1"; then return 0; fi
  read -ra packages <<<"$(packages_of "$1")"
  step "configure $1" cmake --preset "$1" || status=$?
  if ((status != 0)); then
    has_apt || name_packages "${packages[@]}"
    return "$status"
  fi
  echo "strict=${RAFTARIUM_STRICT:-}" >"build/logs/$1.looked"
}

# Compilers run faster if malloc uses huge pages.
huge_pages=GLIBC_TUNABLES=${GLIBC_TUNABLES:-glibc.malloc.hugetlb=1}

# build PRESET TARGET...: the caller may set `afterwards` to a sentence about the time of what follows.
build() {
  local preset=$1 runner jobs plan expected progress=last_line cores hint=''
  shift
  configure "$preset" || return
  jobs=$(build_jobs "$preset")
  cores=$(usable_cores)
  plan=$(plan_of "$preset" "$@")
  expected=$(seconds_of $((jobs < cores ? jobs : cores)) <<<"$plan")
  if ((expected >= 10)); then # shorter builds need no estimate
    # shellcheck disable=SC2034  # step() reads it
    progress=build_progress
    if [[ $jobs -lt $cores && -z ${CMAKE_BUILD_PARALLEL_LEVEL:-} ]]; then hint='; the memory limits the jobs'; fi
    tell "Building takes about $(in_words "$expected") (jobs: $jobs, cores: $cores$hint).${afterwards:+ $afterwards}"
  fi
  runner=(env "$huge_pages" "CMAKE_BUILD_PARALLEL_LEVEL=$jobs")
  # `web` builds in the background, so another command may want the same folder meanwhile.
  if command -v flock >/dev/null; then runner=(flock "build/logs/$preset.lock" "${runner[@]}"); fi
  step "build $preset: $*" "${runner[@]}" cmake --build "build/$preset" --target "$@"
}
