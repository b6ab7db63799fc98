# shellcheck shell=bash
# The packages that each part needs, and their names on each system.
# shellcheck disable=SC2034  # the commands and the test suites use the lists

# By Debian's names. "a|b" means the first one that exists; "a|" is optional. tools.sh has the tools' versions.
# gcc and libc6-dev bring binutils, and compile Snowball's compiler, which runs during every build.
packages_common="cmake ninja-build nlohmann-json3-dev libcli11-dev libpcg-cpp-dev fonts-inter fonts-jetbrains-mono
  libutfcpp-dev ca-certificates git gcc libc6-dev"
packages_native="$packages_common g++ libasio-dev zlib1g-dev libmd4c-dev doctest-dev libglfw3-dev libgl1-mesa-dev
  libegl-dev libpng-dev libcgif-dev libdbus-1-dev libfontconfig-dev libfreetype-dev pkg-config python3 libstdc++6"
packages_page="$packages_common emscripten nodejs esbuild python3"
packages_web="$packages_page doctest-dev python3-fonttools"
packages_manual="mkdocs python3-markdown-it python3-pygments"
# The last two have the licences of MinGW-w64's libraries.
packages_windows="$packages_common python3-fonttools g++-mingw-w64-x86-64-posix mingw-w64-common libstdc++6"
packages_fresh="debootstrap debian-archive-keyring"
packages_wine="wine wine64"
packages_clang="clang-22 libclang-rt-22-dev| lld-22|"
packages_tests="python3-pytest python3-jsonschema"
packages_visit="$packages_web chromium|chromium-browser npm"
packages_full="$packages_tests $packages_visit $packages_manual $packages_windows $packages_clang
  clang-format-22 flake8 mypy shellcheck
  clang-tidy-22 xvfb xdotool imagemagick libgl1-mesa-dri libegl-mesa0 nginx-light firefox-esr| etcd-server|
  etcd-client| dbus-daemon|dbus python3-jeepney x11-utils desktop-file-utils fonts-wqy-microhei
  apache2-bin iproute2 parallel rsync ccache strace curl webkit2gtk-driver|"

# packages_of PRESET: prints them in one line.
packages_of() {
  case $1 in
    wasm) echo "$packages_web" ;;
    page) echo "$packages_page" ;;
    windows) echo "$packages_windows" ;;
    asan | tsan | clang) echo "$packages_native $packages_clang" ;;
    *) echo "$packages_native" ;;
  esac | tr '\n' ' '
}

# Packages whose names differ. "-" means that there is nothing to install: the system has it already, the build fetches
# it, it is not needed there, or it comes from elsewhere (Emscripten on Fedora, MkDocs, pytest, Chrome).
# The file dialogs need D-Bus on Linux, where the build can fetch SDL, and Homebrew's SDL on a Mac.
other_names="
  Debian                      Fedora                       Arch                Homebrew
  ca-certificates             ca-certificates              ca-certificates     -
  git                         git                          git                 -
  gcc                         gcc                          gcc                 -
  libc6-dev                   -                            -                   -
  g++                         gcc-c++                      gcc                 -
  libstdc++6                  libstdc++-static             -                   -
  g++-mingw-w64-x86-64-posix  mingw64-gcc-c++              mingw-w64-gcc       -
  mingw-w64-common            mingw64-winpthreads-static   -                   -
  ninja-build                 ninja-build                  ninja               ninja
  nlohmann-json3-dev          json-devel                   nlohmann-json       nlohmann-json
  libutfcpp-dev               -                            -                   -
  libcli11-dev                cli11-devel                  cli11               cli11
  libpcg-cpp-dev              -                            -                   -
  zlib1g-dev                  zlib-devel                   zlib                -
  libasio-dev                 asio-devel                   asio                -
  libmd4c-dev                 md4c-devel                   md4c                md4c
  doctest-dev                 doctest-devel                doctest             doctest
  libglfw3-dev                glfw-devel                   glfw                glfw
  libgl1-mesa-dev             mesa-libGL-devel             mesa                -
  libgl1-mesa-dri             mesa-dri-drivers             mesa                -
  libegl-dev                  mesa-libEGL-devel            libglvnd            -
  libegl-mesa0                mesa-libEGL                  mesa                -
  libpng-dev                  libpng-devel                 libpng              libpng
  libdbus-1-dev               dbus-devel                   dbus                sdl3
  libfontconfig-dev           fontconfig-devel             fontconfig          -
  libfreetype-dev             freetype-devel               freetype2           -
  fonts-wqy-microhei          wqy-microhei-fonts           wqy-microhei        -
  pkg-config                  pkgconf-pkg-config           pkgconf             -
  dbus-daemon                 dbus-daemon                  dbus                -
  python3-jeepney             python3-jeepney              python-jeepney      -
  x11-utils                   xprop                        xorg-xprop          -
  libcgif-dev                 libcgif-devel                libcgif             cgif
  fonts-inter                 -                            -                   -
  fonts-jetbrains-mono        -                            -                   -
  python3                     python3                      python              -
  python3-fonttools           fonttools                    python-fonttools    fonttools
  emscripten                  -                            emscripten          emscripten
  nodejs                      nodejs                       nodejs              node
  npm                         npm                          npm                 node
  esbuild                     golang-github-evanw-esbuild  esbuild             esbuild
  mkdocs                      mkdocs                       -                   -
  python3-markdown-it         python3-markdown-it-py       -                   -
  python3-pygments            python3-pygments             -                   -
  clang-22                    clang                        clang               -
  clang-format-22             clang-tools-extra            clang               -
  clang-tidy-22               clang-tools-extra            clang               -
  libclang-rt-22-dev          compiler-rt                  compiler-rt         -
  lld-22                      lld                          lld                 -
  xvfb                        xorg-x11-server-Xvfb         xorg-server-xvfb    -
  imagemagick                 ImageMagick                  imagemagick         -
  nginx-light                 nginx                        nginx               -
  apache2-bin                 httpd                        apache              -
  iproute2                    iproute                      iproute2            -
  chromium                    chromium                     chromium            -
  firefox-esr                 firefox                      firefox             -
  webkit2gtk-driver           -                            -                   -
  etcd-server                 etcd                         -                   -
  etcd-client                 etcd                         -                   -
  wine64                      wine                         wine                -
  python3-pytest              python3-pytest               python-pytest       -
  python3-jsonschema          python3-jsonschema           python-jsonschema   -
  mypy                        python3-mypy                 mypy                -
  shellcheck                  ShellCheck                   shellcheck          -
  flake8                      python3-flake8               flake8              -"

# names_in COLUMN PACKAGE...: prints their names in that column of the table, each once.
names_in() {
  local column=$1
  shift
  awk -v column="$column" -v wanted="$*" '
    { names[$1] = $column }
    END {
      count = split(wanted, packages, " ")
      for (at = 1; at <= count; at++) {
        sub(/[|].*/, "", packages[at])
        name = (packages[at] in names) ? names[packages[at]] : packages[at]
        if (name != "-" && !seen[name]++) line = line " " name
      }
      print substr(line, 2)
    }' <<<"$other_names"
}

# install_commands PACKAGE...: prints the commands that install them on this system.
install_commands() {
  local column=1 how="By Debian's names:" names
  if [ "$(uname -s)" = Darwin ]; then
    xcode-select -p >/dev/null 2>&1 || echo "xcode-select --install"
    command -v brew >/dev/null || echo "Homebrew, from https://brew.sh"
    column=4 how="brew install"
  elif command -v dnf >/dev/null; then
    column=2 how="dnf install"
  elif command -v pacman >/dev/null; then
    column=3 how="pacman -S --needed"
  fi
  names=$(names_in "$column" "$@")
  [ -z "$names" ] || echo "$how $names"
  if [[ " $* " == *" mkdocs "* && " $names " != *" mkdocs "* ]]; then
    # These systems refuse pip outside a virtual environment (PEP 668).
    echo "python3 -m venv ~/mkdocs && ~/mkdocs/bin/pip install mkdocs markdown-it-py pygments"
    echo "export PATH=\$PATH:~/mkdocs/bin"
  fi
  if [[ " $* " == *" python3-pytest "* && $names != *pytest* ]]; then
    echo "python3 -m venv ~/pytest && ~/pytest/bin/pip install pytest jsonschema"
    echo "export PATH=~/pytest/bin:\$PATH"
  fi
}
