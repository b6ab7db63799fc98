#!/bin/sh
# Gradescope calls this once. It installs what the three skeletons of the course kit, and 6.5840 solutions, need.
set -e
# Virtual time for 6.5840 needs Go 1.25 or newer, and Ubuntu 22.04 has 1.18. assets/kit/README.md states this version.
go_version=1.26.3
# https://go.dev/dl lists the sum of each linux-amd64 archive.
go_sha256=2b2cfc7148493da5e73981bffbf3353af381d5f93e789c82c79aff64962eb556

cd "${AUTOGRADER:-/autograder}"
chmod +x source/raftarium
if ! source/raftarium --version; then
  echo "This autograder does not run on $(uname -m). Write it again on an x86-64 machine." >&2
  exit 1
fi
apt-get update
apt-get install -y python3 g++ nlohmann-json3-dev curl ca-certificates
curl -fsSL --retry 3 -o go.tar.gz "https://go.dev/dl/go$go_version.linux-amd64.tar.gz"
if ! echo "$go_sha256  go.tar.gz" | sha256sum --check --status; then
  echo "Go $go_version: expected the SHA-256 sum $go_sha256, got $(sha256sum go.tar.gz)" >&2
  exit 1
fi
tar -xzf go.tar.gz
rm go.tar.gz
go/bin/go version
