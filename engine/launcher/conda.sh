# shellcheck shell=bash
# Installs tools from conda-forge into build/tools, without root. Each tool has an environment of its own, of which only
# its programs get onto PATH: Emscripten's would otherwise replace the system's Python and linker.
# shellcheck disable=SC2154  # the launcher sets `root`, and tools.sh the columns of a tool's row

conda_platform() { uname -m | sed 's/x86_64/64/; s/^/linux-/'; }

# Prints the path of micromamba, mamba or conda. Their installers often leave only a shell function and a variable.
conda_client() {
  local name
  for name in micromamba mamba conda "${MAMBA_EXE:-}" "${CONDA_EXE:-}" ~/.local/bin/micromamba; do
    if type -P "$name"; then return 0; fi
  done
  return 1
}

# Prints a command that installs micromamba where conda_client() looks.
micromamba_step() {
  local name missing='' sudo='sudo ' channel=https://conda.anaconda.org/conda-forge
  for name in curl tar bzip2; do command -v $name >/dev/null || missing+=" $name"; done
  [ "$(id -u)" != 0 ] || sudo=''
  if [ -z "$missing" ]; then
    :
  elif [ -n "$sudo" ] && ! command -v sudo >/dev/null; then
    tell "(Ask an administrator to install these first:$missing)"
  elif has_apt; then
    printf '%s' "${sudo}apt-get update && ${sudo}apt-get install -y ca-certificates$missing && "
  elif command -v dnf >/dev/null; then
    printf '%s' "${sudo}dnf install -y$missing && "
  else
    tell "(Install these first:$missing)"
  fi
  echo "mkdir -p ~/.local && curl -fL $channel/$(conda_platform)/micromamba-2.9.0-0.tar.bz2" \
    "| tar -xj -C ~/.local bin/micromamba"
}

# check_conda PACKAGE...: fails with the next step, unless these tools can be installed from conda-forge.
check_conda() {
  local missing
  missing="needed, but missing or too old: $(describe_tools "$@")"
  [ "$(uname -s)" = Linux ] || fail "$missing"
  [[ $root != *[[:space:]]* ]] ||
    fail "$missing. conda-forge's tools do not work in a path with spaces, so move \"$root\" to a path without any."
  if conda_client >/dev/null; then return 0; fi
  fail "$missing."$'\n'"The launcher installs them from conda-forge with micromamba, mamba or conda, but found none." \
    "Run this, and then your command again:"$'\n\n'"  $(micromamba_step)"
}

# create_environment NAME PACKAGE...: the client gets a temporary home for its caches and its list of environments. It
# still reads the user's settings, such as proxies.
create_environment() {
  local prefix=$root/build/tools/$1 home=$root/build/tools/client client settings=()
  shift
  client=$(conda_client)
  if [ -f ~/.condarc ]; then settings+=("CONDARC=${CONDARC:-$HOME/.condarc}"); fi
  if [ -f ~/.mambarc ]; then settings+=("MAMBARC=${MAMBARC:-$HOME/.mambarc}"); fi
  rm -rf "$prefix"
  mkdir -p "$home"
  env ${settings[@]+"${settings[@]}"} HOME="$home" XDG_CACHE_HOME="$home" XDG_CONFIG_HOME="$home" \
    XDG_DATA_HOME="$home" MAMBA_ROOT_PREFIX="$home/root" CONDA_PKGS_DIRS="$home/packages" \
    "$client" create --yes --prefix "$prefix" --override-channels --channel conda-forge "$@"
}

# wrap PREFIX NAME PROGRAM OPTIONS: writes PREFIX/NAME, which adds options to a program of that environment. ccache
# identifies a compiler by its size and date, so the script has the same ones in every checkout.
wrap() {
  # shellcheck disable=SC2016
  printf '#!/bin/sh\nexec "${0%%/*}/../%s/bin/%s" %s "$@"\n' "${1##*/}" "$3" "$4" >"$1/$2"
  chmod +x "$1/$2"
  touch -r "$1/bin/$3" "$1/$2"
}

# install_tool PACKAGE
install_tool() {
  local name=${1//+/x} prefix main system program
  tool_row "$1"
  prefix=$root/build/tools/$name
  main=bin/$(program_of "$1")
  system=$(uname -m)-linux-gnu
  # shellcheck disable=SC2086
  create_environment "$name" ${conda_packages/PLATFORM/$(conda_platform)} || return
  case $1 in
    g++)
      # It has a C library of its own, and does not know Debian's folders. The system's libstdc++ is too old for its
      # programs, and the file `specs` would make them load libraries from this folder.
      main=g++
      for program in gcc g++; do
        wrap "$prefix" $program "${system/-/-conda-}-$program" \
          "--sysroot=/ -idirafter /usr/include/$system -B/usr/lib/$system -static-libstdc++ -static-libgcc"
      done
      rm -f "$prefix"/lib/gcc/*/*/specs
      ;;
    clang-22)
      main=clang++
      wrap "$prefix" $main clang++ "--no-default-config --sysroot=/"
      ln -s bin/ld.lld "$prefix/ld.lld-22"
      ;;
    clang-tidy-22)
      main=clang-tidy
      wrap "$prefix" $main clang-tidy --extra-arg=--sysroot=/
      ;;
    clang-format-22) main=bin/clang-format ;;
  esac
  link_tool "$1" "$prefix/$main"
}

# install_from_conda PACKAGE...
install_from_conda() {
  local package missing=() total=0
  check_conda "$@"
  make_log_folder
  {
    if command -v flock >/dev/null && ! flock -n 9; then
      tell "Another command is installing tools into build/tools; waiting until it has finished"
      flock 9
    fi
    for package in "$@"; do
      if find_tool "$package"; then continue; fi
      missing+=("$package")
      tool_row "$package"
      total=$((total + megabytes))
    done
    ((${#missing[@]} > 0)) || return 0
    tell "Installing $(describe_tools "${missing[@]}") from conda-forge into build/tools. Download: up to $total MB."
    rm -rf build/tools/client # an interrupted client may have left half a package
    mkdir -p build/tools
    echo "$root" >build/tools/checkout
    for package in "${missing[@]}"; do
      step "install $package" install_tool "$package"
      hash -r
      find_tool "$package" || fail "$(describe_tools "$package") from conda-forge does not start on this system."
    done
    rm -rf build/tools/client
  } 9>build/logs/tools.lock
}
