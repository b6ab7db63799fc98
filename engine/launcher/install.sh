# shellcheck shell=bash
# Installs missing packages with apt, and the tools that apt lacks from conda-forge. Without apt it names the packages.
# shellcheck disable=SC2154  # tools.sh sets `tool_links`

has_apt() { command -v apt-get >/dev/null && command -v dpkg-query >/dev/null; }

# as_root COMMAND...
as_root() {
  if [ "$(id -u)" = 0 ]; then "$@"; else sudo "$@"; fi
}

# apt ARGUMENT...: runs apt-get within a step, and waits for its locks, because new machines update themselves. apt's
# own option is turned off: it waits silently, and for the lock on packages only, not for the one on lists.
apt() {
  local output=build/logs/apt.log until=$((SECONDS + 900)) told='' holder
  until as_root env LC_ALL=C DEBIAN_FRONTEND=noninteractive apt-get -q -o DPkg::Lock::Timeout=0 "$@" \
    2>&1 3>&- | tee "$output" 3>&-; do
    if ! grep -q '^E: Could not get lock' "$output" || ((SECONDS >= until)); then return 100; fi
    if [ -z "$told" ]; then
      holder=$(sed -n 's/^E: Could not get lock .* held by \(process [^.]*\).*/ (\1)/p' "$output" | tail -n 1)
      tell "Another program holds the package manager's lock$holder; waiting until it has finished" 2>&3
      told=1
    fi
    sleep 2
  done
}

# One dead source fails the update, although the other sources may have all that is needed.
update_lists() {
  if apt update; then return 0; fi
  {
    tell "Warning: apt-get update failed. Installing anyway, from the sources that work."
    sed -n 's/^E: /  /p' build/logs/apt.log >&2
  } 2>&3
}

# name_packages PACKAGE...: says how to install them without apt, once in a run.
name_packages() {
  [ -z "${packages_named:-}" ] || return 0
  packages_named=1
  tell "Packages are installed automatically only with apt. This command needs:"
  install_commands "$@" | sed 's/^/  /' >&2
}

# by_hand PACKAGE...: names them the first time that a command needs them.
by_hand() {
  make_log_folder
  if grep -qxF -- "$*" build/told-packages 2>/dev/null; then return 0; fi
  echo "$*" >>build/told-packages
  name_packages "$@"
}

# on_path PROGRAM: ignores Windows' drives, which WSL adds to PATH. Windows' npm fails in a Linux folder.
on_path() {
  local found
  found=$(command -v "$1") && [[ $found != */mnt/[a-z]/* ]]
}

# there_already PACKAGE: true if its program is installed or comes with Node.js, so Debian's is not needed.
there_already() {
  case $1 in
    npm) on_path npm || [[ " ${from_conda[*]-} " == *" nodejs "* ]] ;;
    mkdocs) on_path mkdocs ;;
    'chromium|chromium-browser') on_path google-chrome ;;
    *) false ;;
  esac
}

# apt_version PACKAGE: prints the version that apt would install of a tool, if divide_tools() has found one.
apt_version() { awk -v wanted="$1" '$1 == wanted { print $2 }' <<<"$apt_versions"; }

# Divides the caller's `tools` into `from_apt`, which has the packages' names, and `from_conda`.
divide_tools() {
  local package name found
  from_apt=() from_conda=()
  ((${#tools[@]} > 0)) || return 0
  # One call, because each takes seconds where apt keeps no cache, as in containers.
  apt_versions=$({ apt-cache show --no-all-versions "${tools[@]}" "${tools[@]/%g++/g++-16}" 2>/dev/null || true; } |
    awk '$1 == "Package:" { name = $2 } $1 == "Version:" && !seen[name]++ { print name, $2 }')
  for package in ${tools[@]+"${tools[@]}"}; do
    for name in "$package" "${package/%g++/g++-16}"; do
      found=$(apt_version "$name")
      if [[ -n $found && $installed != *" $name "* ]] && is_new_enough "$package" "$found"; then
        from_apt+=("$name")
        continue 2
      fi
    done
    from_conda+=("$package")
  done
}

# choose PACKAGE...: adds those that are not installed to `chosen`. Optional ones that apt does not know are left out.
choose() {
  local package name known missing=()
  for package in "$@"; do
    for name in ${package//|/ }; do
      if [[ $installed == *" $name "* ]]; then continue 2; fi
    done
    there_already "$package" || missing+=("$package")
  done
  ((${#missing[@]} > 0)) || return 0
  set -- "${missing[@]}"
  # apt-cache fails if it knows none of them.
  # shellcheck disable=SC2048,SC2086
  known=" $({ apt-cache show --no-all-versions ${*//|/ } 2>/dev/null || true; } |
    sed -n 's/^Package: //p' | tr '\n' ' ') "
  for package in "$@"; do
    for name in ${package//|/ }; do
      if [[ $known == *" $name "* ]]; then
        chosen+=("$name")
        continue 2
      fi
    done
    [[ $package == *'|' ]] || chosen+=("${package%%|*}")
  done
}

can_be_root() {
  [ "$(id -u)" != 0 ] || return 0
  # `sudo -v` asks for a password unless all of the user's rules need none, and users of cloud images have none.
  command -v sudo >/dev/null && { sudo -n true 2>/dev/null || sudo -v; }
}

# install_with_apt PACKAGE...: installs those that are missing, and those of the caller's `tools` that are new enough.
install_with_apt() {
  local installed apt_versions chosen=() from_apt from_conda package
  installed=" $(dpkg-query -W -f '${db:Status-Abbrev}${Package}\n' | sed -n 's/^ii *//p' | tr '\n' ' ') "
  divide_tools
  choose "$@"
  ((${#chosen[@]} + ${#from_apt[@]} > 0)) || return 0
  # Stops before it asks for a password, if it is already clear that apt's tools are too old.
  for package in ${from_conda[@]+"${from_conda[@]}"}; do
    [ -z "$(apt_version "$package")" ] || check_conda "${from_conda[@]}"
  done
  if ! can_be_root; then
    ((${#chosen[@]} > 0)) || return 0 # conda-forge has all the tools
    fail "packages are missing, and sudo is not available. Run this as root: apt-get install ${chosen[*]}"
  fi
  step "apt-get update" update_lists
  # Again, because apt knows no packages before its first update.
  divide_tools
  ((${#from_conda[@]} == 0)) || check_conda "${from_conda[@]}"
  chosen=(${from_apt[@]+"${from_apt[@]}"})
  choose "$@"
  ((${#chosen[@]} > 0)) || return 0
  tell "Installing ${chosen[*]}"
  step "apt-get install" apt install -y --no-install-recommends "${chosen[@]}"
}

# need PACKAGE...: installs what is missing, and puts the tools among them on PATH.
need() {
  local package seen=' ' tools=() others=() lacking=()
  use_tool_links
  for package in "$@"; do
    [[ $seen != *" $package "* ]] || continue
    seen+="$package "
    if ! tool_row "$package"; then
      others+=("$package")
    elif ! find_tool "$package"; then
      tools+=("$package")
    fi
  done
  if has_apt; then
    install_with_apt ${others[@]+"${others[@]}"}
  elif [[ ${#tools[@]} != 0 && $(uname -s) != Linux ]]; then
    name_packages "$@"
  else
    by_hand "$@"
  fi
  for package in ${tools[@]+"${tools[@]}"}; do find_tool "$package" || lacking+=("$package"); done
  ((${#lacking[@]} == 0)) || install_from_conda "${lacking[@]}"
  # An activated emsdk's settings do not fit the Emscripten that replaces it.
  if [ -e "$tool_links/em++" ] && [ -d build/tools/emscripten ]; then unset EM_CONFIG EM_CACHE; fi
}
