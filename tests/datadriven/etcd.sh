#!/usr/bin/env bash
# etcd.sh FOLDER: plays etcd's transcripts with the raftarium-transcripts in that folder.
if [ -z "${RAFTARIUM_ETCD_TESTDATA:-}" ]; then
  echo "skipped: RAFTARIUM_ETCD_TESTDATA is not set; point it at a checkout of etcd-io/raft"
  exit 77
fi
exec "$1/raftarium-transcripts" "$RAFTARIUM_ETCD_TESTDATA"
