# `./raftarium test --long` every Sunday, in several parts, because GitHub ends a job after six hours.
name: Long tests
on:
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:
permissions:
  contents: read

jobs:
  long:
    strategy:
      fail-fast: false
      matrix:
        suites:
          [--quick visit, --full, safety bugs etcd o3, asan fuzz, asan-unit tsan windows wine wayland macos, fresh]
    uses: ./.github/workflows/test.yml
    with:
      arguments: --long ${{ matrix.suites }}

  # Debian's mirrors drop a pinned version when they get the next one. Builds then depend on these two fallbacks.
  downloads:
    strategy:
      fail-fast: false
      matrix:
        cmake: [GIT_ALLOW_PROTOCOL=none cmake, 'cmake -DRAFTARIUM_DEBIAN_SNAPSHOTS=file:///none']
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with: { persist-credentials: false }
      - uses: mamba-org/setup-micromamba@v3
        with: { micromamba-version: 2.9.0-0, init-shell: none }
      - run: |
          micromamba create -y -p ~/cmake --override-channels -c conda-forge cmake=4.4
          echo ~/cmake/bin >>"$GITHUB_PATH"
      - run: |
          printf '%s\n' 'cmake_minimum_required(VERSION 4.4)' 'include(engine/cmake/RaftariumPins.cmake)' \
            'raftarium_sources(folder imgui RAFTARIUM_IMGUI_DIR imgui.h)' >fetch.cmake
          ${{ matrix.cmake }} -DRAFTARIUM_DEBIAN_MIRRORS= -P fetch.cmake
