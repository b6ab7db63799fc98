"""Linux namespaces, in which a test mounts disks and cuts links without affecting the machine."""
import contextlib
import ctypes
import os
import shutil
import subprocess

import pytest

CLONE_FLAGS = {"mnt": 0x20000, "net": 0x40000000}


def run(*words):
    subprocess.run(list(map(str, words)), check=True)


@contextlib.contextmanager
def private_namespace(kind):
    """Moves this thread, and the threads and processes that it starts, into a new namespace. Skips if it may not."""
    libc = ctypes.CDLL(None, use_errno=True)
    folder = os.getcwd()
    with open(f"/proc/thread-self/ns/{kind}", "rb") as original:
        if libc.unshare(CLONE_FLAGS[kind]) != 0:
            pytest.skip(f"cannot create a {kind} namespace: {os.strerror(ctypes.get_errno())}")
        try:
            yield
        finally:
            assert libc.setns(original.fileno(), 0) == 0, os.strerror(ctypes.get_errno())
            os.chdir(folder)  # entering a mount namespace resets the working directory


def address(member):
    return f"10.77.0.{member}"


@contextlib.contextmanager
def private_network(members):
    """Gives each member a network namespace, and connects it to the bridge `hub` by the link `toMEMBER`.

    Yields, for each member, the prefix of a command that runs in its namespace and ends with this process."""
    if not shutil.which("ip"):
        pytest.skip("ip is missing: install iproute2")
    with private_namespace("net"), contextlib.ExitStack() as holders:
        for words in ("link set lo up", "link add hub up type bridge", f"address add {address(100)}/24 dev hub"):
            run("ip", *words.split())
        inside = {}
        for member in members:
            holder = holders.enter_context(subprocess.Popen(["unshare", "--net", "sh", "-c", "echo; exec cat"],
                                                            stdin=subprocess.PIPE, stdout=subprocess.PIPE))
            holder.stdout.readline()
            inside[member] = ["nsenter", "-t", str(holder.pid), "--net", "setpriv", "--pdeathsig", "KILL"]
            run("ip", "link", "add", f"to{member}", "type", "veth", "peer", "name", "eth0", "netns", holder.pid)
            run("ip", "link", "set", f"to{member}", "master", "hub", "up")
            for words in (f"address add {address(member)}/24 dev eth0", "link set eth0 up", "link set lo up"):
                run(*inside[member], "ip", *words.split())
        yield inside
