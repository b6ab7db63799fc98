"""A Debian system from debootstrap, with only git, certificates, sudo, micromamba and a clone of this repository."""

import contextlib
import os
import pathlib
import re
import shutil
import subprocess
import time

ROOT = pathlib.Path(__file__).resolve().parents[2]
CLONE = "/home/student/raftarium"
PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
# The mounts exist only in the namespace of one command, so deleting the folder cannot reach the host's files.
ENTER = 'mount -t proc proc "$0/proc" && mount --rbind /dev "$0/dev" && exec chroot "$0" "$@"'


class BareSystem:
    def __init__(self, release, folder, commit):
        self.folder = folder
        self.clone = folder / CLONE.lstrip("/")
        subprocess.run(["debootstrap", "--variant=minbase", "--include=git,ca-certificates,sudo", release, folder],
                       check=True, stdout=subprocess.DEVNULL)
        folder.chmod(0o755)

        # The network is the host's, so its names, proxies and certificates are too.
        for name in ("resolv.conf", "hosts"):
            shutil.copy(f"/etc/{name}", folder / "etc")
        for certificate in pathlib.Path("/usr/local/share/ca-certificates").glob("*.crt"):
            shutil.copy(certificate, folder / "usr/local/share/ca-certificates")
        proxies = {name: value for name, value in os.environ.items() if re.fullmatch("(?i)(https?|no)_proxy", name)}
        trusted = "/etc/ssl/certs/ca-certificates.crt"
        self.environment = {**proxies, "PATH": PATH, "NODE_EXTRA_CA_CERTS": trusted, "SSL_CERT_FILE": trusted}

        # As on cloud images: no password, but also a member of the group sudo, whose rule asks for one.
        rules = [*(f"Defaults env_keep += {name}" for name in proxies), "student ALL=(ALL) NOPASSWD:ALL", ""]
        (folder / "etc/sudoers.d/student").write_text("\n".join(rules))
        self.run("update-ca-certificates && useradd --create-home --groups sudo student", user="root")
        subprocess.run(["git", "clone", "-q", "--no-hardlinks", "--no-checkout", ROOT, self.clone], check=True)
        subprocess.run(["git", "-C", self.clone, "checkout", "-q", "--detach", commit], check=True)
        self.run(f"chown -R student: {CLONE}", user="root")
        shutil.copy(shutil.which("micromamba"), folder / "usr/local/bin")

    @contextlib.contextmanager
    def start(self, command, user="student", **options):
        """Yields the running command. It ends with the block, and so do all processes that it has started."""
        place = f"export HOME=/home/student && cd {CLONE} && " if user == "student" else ""
        words = ["unshare", "--mount", "--pid", "--kill-child", "sh", "-c", ENTER, self.folder,
                 "runuser", "-u", user, "--", "sh", "-c", place + command]
        with subprocess.Popen(words, env=self.environment, stdin=subprocess.DEVNULL, **options) as process:
            try:
                yield process
            finally:
                process.kill()

    def run(self, command, user="student"):
        with self.start(command, user, stdout=subprocess.PIPE, text=True) as process:
            output = process.communicate()[0]
        assert process.returncode == 0, f"{command}\n{output}"
        return output


def wait_for(condition, process):
    """There is no deadline but CTest's, because a build comes first."""
    while not condition():
        assert process.poll() is None, f"it exited with {process.returncode}: {process.args[-1]}"
        time.sleep(1)
