# One run of `./raftarium test`, for the other workflows.
name: Test
on:
  workflow_call:
    inputs:
      arguments: { type: string, default: '' }
permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    # Debian 12 with git; the launcher installs the rest. --init reaps the processes that tests kill.
    # The suite etcd needs 500 MB in /dev/shm, and the tests with namespaces or mounts need the privileges.
    container: { image: 'buildpack-deps:bookworm-scm', options: --init --shm-size=1g --privileged }
    env:
      # In a container, the checkout belongs to another user, and git would refuse to read it.
      GIT_CONFIG_COUNT: 1
      GIT_CONFIG_KEY_0: safe.directory
      GIT_CONFIG_VALUE_0: '*'
      CCACHE_DIR: /var/cache/raftarium
      CCACHE_MAXSIZE: 1G
      RAFTARIUM_STRICT: 1
    steps:
      - uses: actions/checkout@v7
        with: { fetch-depth: 0, persist-credentials: false }  # the linters compare with earlier releases
      - id: etcd
        run: sed -n 's/^set(RAFTARIUM_ETCD_RAFT \(\w*\).*/ref=\1/p' engine/cmake/RaftariumPins.cmake >>"$GITHUB_OUTPUT"
      - uses: actions/checkout@v7
        with:
          repository: etcd-io/raft
          ref: ${{ steps.etcd.outputs.ref }}
          path: build/etcd-raft
          persist-credentials: false
      - run: apt-get update && apt-get install -y ccache
      - uses: actions/cache@v6
        with:
          path: ${{ env.CCACHE_DIR }}
          key: ccache(${{ inputs.arguments }})${{ github.sha }}
          restore-keys: |
            ccache(${{ inputs.arguments }})
            ccache(--full unit)
      - uses: mamba-org/setup-micromamba@v3
        with: { micromamba-version: 2.9.0-0, init-shell: none }
      - run: ./raftarium test ${{ inputs.arguments }}
        env:
          HOME: /root  # Firefox does not start as root in another user's home
          RAFTARIUM_ETCD_TESTDATA: build/etcd-raft
