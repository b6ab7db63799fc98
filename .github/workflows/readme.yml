# Runs the README's two commands as a new user would, on the systems that the other workflows do not use.
name: README commands
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
concurrency: readme-${{ github.ref }}

jobs:
  commands:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-latest]
        container: ['']
        # GitHub's runners have many tools installed, which hide a package that the launcher forgets.
        include:
          - { os: ubuntu-24.04, container: 'ubuntu:24.04' }
    runs-on: ${{ matrix.os }}
    container: ${{ matrix.container }}
    defaults: { run: { shell: bash } }
    timeout-minutes: 120
    steps:
      - if: matrix.container
        name: Install git for the checkout, and curl for the check below
        run: |
          apt-get update && apt-get install -y --no-install-recommends git ca-certificates curl
          git config --system safe.directory '*'
      - uses: actions/checkout@v7
        with: { persist-credentials: false }
      - if: runner.os == 'Linux'
        uses: mamba-org/setup-micromamba@v3
        with: { micromamba-version: 2.9.0-0, init-shell: none }
      - if: runner.os == 'macOS'
        name: Install what assets/docs/systems.md lists
        run: |
          brew install cmake ninja nlohmann-json cli11 md4c doctest glfw libpng cgif sdl3
          brew install cmake ninja nlohmann-json cli11 emscripten node esbuild doctest fonttools
          python3 -m venv ~/pytest && ~/pytest/bin/pip install pytest jsonschema
          echo ~/pytest/bin >>"$GITHUB_PATH"
      # The server sends the header Raftarium-Build until the whole page is built (web/serve_first.mjs).
      - name: Serve the page until it is finished
        run: |
          ./raftarium web &
          server=$!
          until headers=$(curl -fsI http://127.0.0.1:8080/) && [[ $headers != *'Raftarium-Build: running'* ]]; do
            kill -0 "$server"
            sleep 5
          done
          curl -fsSI http://127.0.0.1:8080/sw.js  # only the finished page has it
          kill "$server"
      - if: ${{ !cancelled() }}
        name: Test
        run: |
          ./raftarium test
      - if: failure()
        uses: actions/upload-artifact@v7
        with: { name: 'logs-${{ matrix.os }}-${{ strategy.job-index }}', path: build/logs }
