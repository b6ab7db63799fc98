"""The README's commands on systems that have nothing installed. Tests the last commit, or RAFTARIUM_FRESH_COMMIT."""

import contextlib
import http.client
import json
import os
import re
import shutil
import socket
import subprocess
import time

import pytest
from bare_system import CLONE, ROOT, BareSystem, wait_for


@pytest.fixture
def bare(tmp_path, request):
    """bare(release) makes a system. It is kept after a failure, for its logs."""
    if os.geteuid() != 0 or subprocess.run(["unshare", "--mount", "--pid", "--fork", "true"]).returncode != 0:
        pytest.skip("a bare system needs root, and the right to mount")
    failures = request.session.testsfailed
    yield lambda release: BareSystem(release, tmp_path / "root", os.environ.get("RAFTARIUM_FRESH_COMMIT", "HEAD"))
    if request.session.testsfailed == failures:
        shutil.rmtree(tmp_path / "root")


@pytest.fixture
def screenshot(build, request):
    (build / "pictures").mkdir(parents=True, exist_ok=True)
    return build / "pictures" / (re.sub(r"\W+", "_", request.node.name) + ".png")


@contextlib.contextmanager
def timed(what):
    began = time.monotonic()
    yield
    print(f"{what}: {(time.monotonic() - began) / 60:.1f} minutes", flush=True)


def build_state(port):
    """None without a server, or else "running", "failed" or "finished" (web/serve_first.mjs)."""
    with contextlib.suppress(OSError), contextlib.closing(http.client.HTTPConnection("127.0.0.1", port)) as server:
        server.request("HEAD", "/")
        return server.getresponse().getheader("Raftarium-Build", "finished")


@contextlib.contextmanager
def served_page(system):
    with socket.create_server(("127.0.0.1", 0)) as unused:
        port = unused.getsockname()[1]
    with system.start(f"./raftarium web --port {port}") as server:
        with timed("./raftarium web, until it serves the laboratory"):
            wait_for(lambda: build_state(port), server)
        with timed("the rest of the page"):
            wait_for(lambda: build_state(port) != "running", server)
        assert build_state(port) == "finished"
        assert "The licence of" not in (system.clone / "build/logs/configure-wasm.log").read_text()
        print((system.clone / "build/wasm/compiler.txt").read_text())
        yield f"http://127.0.0.1:{port}/"


def start_window(system):
    """The X server is the host's, because its package would bring the libraries that the launcher must install."""
    state = system.clone / "build/window.json"

    def has_a_leader():
        with contextlib.suppress(OSError, ValueError, TypeError):
            now = json.loads(state.read_text())
            return now["view"]["pictures"] > 0 and "leader" in [member["role"] for member in now["frame"]["members"]]

    with subprocess.Popen(["Xvfb", "-displayfd", "1", "-nolisten", "tcp"], stdout=subprocess.PIPE, text=True) as screen:
        try:
            system.environment["DISPLAY"] = ":" + screen.stdout.readline().strip()
            with system.start("./raftarium desktop assets/scenarios/split_brain.json --nonstop "
                              "--automation build/window.json") as window:
                wait_for(has_a_leader, window)
        finally:
            screen.terminate()


def test_both_commands_on_debian_13(bare, screenshot):
    system = bare("trixie")
    for command in ("desktop", "cluster"):
        assert f"raftarium {command}" in system.run(f"./raftarium {command} --help")
    with served_page(system) as url:
        assert not (system.clone / "build/tools/bin/c++").exists(), "the page needs no GCC 16"
        assert system.run("find ~ -mindepth 1 -maxdepth 1 -type d") == f"{CLONE}\n", "its home has new folders"
        with timed("./raftarium test"):
            output = system.run("./raftarium test")
        print(output)
        assert re.match(r"[1-9]\d* passed, 0 failed", output.splitlines()[-1])
        system.run(f"PATH=$PWD/build/tools/bin:$PATH bash tests/web/run.sh --served {url} build/page.png")
        shutil.copy(system.clone / "build/page.png", screenshot)
    with timed("./raftarium desktop"):
        start_window(system)


def test_the_page_with_the_newest_emscripten(bare, screenshot):
    """It comes from apt, because that of Debian testing is new enough."""
    system = bare("testing")
    with served_page(system) as url:
        subprocess.run(["bash", ROOT / "tests/web/run.sh", "--served", url, screenshot], check=True)
    assert not (system.clone / "build/tools/emscripten").exists()
