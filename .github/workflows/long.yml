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
        suites: [--quick visit, --full, safety bugs etcd o3, asan fuzz, asan-unit tsan windows wine macos conda]
    uses: ./.github/workflows/test.yml
    with:
      arguments: --long ${{ matrix.suites }}
