import os
import shutil

import pytest

from support.real_cluster import Cluster, reserved_ports


@pytest.fixture
def cluster(programs, tmp_path):
    """A cluster that is not started yet."""
    with reserved_ports() as port, Cluster(programs, tmp_path / "cluster", port) as cluster:
        yield cluster
    shutil.rmtree(tmp_path)  # pytest would keep hundreds of megabytes


@pytest.fixture
def seconds(long):
    """The duration of a run with faults."""
    return int(os.environ.get("RAFTARIUM_CLUSTER_SECONDS") or (1800 if long else 30))
