"""The launcher with the real apt, which gets a root folder of its own: its sources, lists and locks. dpkg is a
stand-in, so nothing is installed."""

import fcntl
import hashlib
import os
import pwd
import shutil
import subprocess

import pytest

pytestmark = pytest.mark.skipif(not shutil.which("apt-get"), reason="there is no apt")
PACKAGE = "python3"  # all that `format` needs besides its tool


@pytest.fixture
def root(place):
    folder = place.elsewhere / "root"
    for name in ("etc/apt/apt.conf.d", "etc/apt/preferences.d", "var/lib/apt/lists/partial", "var/lib/dpkg",
                 "var/cache/apt/archives/partial", "var/log/apt", "mirror"):
        (folder / name).mkdir(parents=True)
    (folder / "var/lib/dpkg/status").touch()
    (folder / "mirror/a.deb").write_bytes(b"a")
    (folder / "mirror/Packages").write_text(f"Package: {PACKAGE}\nVersion: 1\nArchitecture: all\nFilename: a.deb\n"
                                            f"Size: 1\nSHA256: {hashlib.sha256(b'a').hexdigest()}\n")
    (folder / "etc/apt/sources.list").write_text(f"deb [trusted=yes] file:{folder}/mirror ./\n")
    (folder / "apt.conf").write_text(f"""Dir "{folder}/";
Dir::State::status "{folder}/var/lib/dpkg/status";
Dir::Bin::dpkg "{place.tools}/dpkg";
APT::Sandbox::User "{pwd.getpwuid(os.getuid()).pw_name}";
""")
    place.environment["APT_CONFIG"] = str(folder / "apt.conf")
    place.remove("apt-cache", "apt-get")
    place.tool("dpkg", 'case "$*" in *--unpack*) echo "$*" >>$0.log; esac')
    place.tool(PACKAGE, "")
    return folder


@pytest.mark.parametrize("lock", ["var/lib/dpkg/lock-frontend", "var/lib/apt/lists/lock"])
def test_it_waits_for_a_lock(place, root, lock):
    with open(root / lock, "w") as held:
        fcntl.lockf(held, fcntl.LOCK_EX)
        launcher = subprocess.Popen([place.repository / "raftarium", "format"], env=place.environment,
                                    stderr=subprocess.PIPE, text=True)
        told = next((line for line in launcher.stderr if "waiting until it has finished" in line), "")
        assert f"process {os.getpid()} " in told and not place.called("dpkg"), told
    rest = launcher.communicate()[1]
    assert launcher.returncode == 0 and "Warning" not in rest, rest
    assert "a.deb" in place.called("dpkg")[0]


def test_a_dead_source_is_only_a_warning(place, root):
    with open(root / "etc/apt/sources.list", "a") as sources:
        sources.write(f"deb file:{root}/gone stable main\n")
    done = place.call("format")
    assert done.returncode == 0 and "Warning: apt-get update failed" in done.stderr, done
    assert f"{root}/gone" in done.stderr and "a.deb" in place.called("dpkg")[0], done


def test_a_package_that_cannot_be_fetched_is_named(place, root):
    (root / "mirror/a.deb").unlink()
    done = place.call("format")
    assert done.returncode == 100 and f"Installing {PACKAGE}" in done.stderr, done
    assert done.stderr.endswith("Check your network and proxy, and run this command again.\n"), done
