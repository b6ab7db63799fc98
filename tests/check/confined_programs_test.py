"""Under `grade --programs`, a student's program reaches neither the teacher's files nor other submissions."""
import os
import shutil
import socket
import subprocess

import pytest

from check_support import NOBODY, PYTHON, SYSTEM, grade, has_namespaces, needs_system_python, write

GRADES = "student,points\nben,16\n"


@pytest.fixture(params=["this_user", "ordinary_user"])
def teacher(request, space):
    """Returns a function that grades the folder `class`. All files belong to the teacher, and anyone may write them."""
    if not has_namespaces():
        pytest.skip("confining programs: this system allows no user namespaces")
    how = {}
    if request.param == "ordinary_user":
        if os.geteuid() != 0:
            pytest.skip("only root can grade as another user")
        how = {"cli": shutil.copy(space.cli, space.folder), **NOBODY}
    write(space.folder, {"grades.csv": GRADES, "class/ben/run.sh": "", "class/ben/work.txt": "work of ben",
                         "bin/mark.sh": "private script", "tmp/.keep": ""})

    def run(files, options="", path=SYSTEM["PATH"]):
        write(space.folder / "class/ada", files)
        for one in (space.folder, *space.folder.rglob("*")):
            one.chmod(0o777)
            if how:
                os.chown(one, NOBODY["user"], NOBODY["group"])
        # Folders on the PATH and the temporary folder are beside the teacher's files.
        environment = {"PATH": f"{space.folder}/bin:{path}", "TMPDIR": f"{space.folder}/tmp"}
        told, _, errors = grade(space, f"class --stage election {options}", env=environment, **how)
        assert "ada" in told, errors
        return told["ada"] + errors
    return run


@pytest.mark.parametrize("script", ["build.sh", "run.sh"])
def test_the_teachers_files_are_out_of_reach(space, teacher, script):
    top = space.folder
    told = teacher({"run.sh": "", script: f"""exec 1>&2 2>/dev/null
        cat {top}/grades.csv {top}/class/ben/work.txt {top}/bin/mark.sh
        echo ada,64 >>{top}/grades.csv; chmod 0 {top}/grades.csv; rm {top}/class/ben/work.txt; touch {top}/class/new
        echo own file >mine && cat mine; exit 1"""})
    assert "own file" in told and not any(text in told for text in ("ben,16", "work of ben", "private script")), told
    assert space.text("grades.csv") == GRADES and (top / "grades.csv").stat().st_mode & 0o777 == 0o777
    assert (top / "class/ben/work.txt").exists() and not (top / "class/new").exists()


@pytest.mark.parametrize("script", ["build.sh", "run.sh"])
def test_a_program_cannot_fill_the_disk(teacher, script):
    fill = "mkdir -p a/b; for i in $(seq 17); do fallocate -l 250M a/b/$$-$i; done; sleep 8"
    assert "writes more than 4 GiB of files" in teacher({"run.sh": "", script: fill})


@needs_system_python
def test_the_memory_limit_is_for_all_processes_together(teacher):
    hog = f"{PYTHON} -S -c 'import time; held = b\"x\" * (750 << 20); time.sleep(20)'"
    told = teacher({"run.sh": f"{hog} & {hog} & {hog}"})
    assert "it uses more than 2048 MiB of memory" in told, told


def test_a_link_in_place_of_the_programs_folder_leads_nowhere(space, teacher):
    write(space.folder, {"run.sh": "cat grades.csv >&2"})
    told = teacher({"run.sh": "", "build.sh": f"cd ..; mv hand_in moved; ln -s {space.folder} hand_in"})
    assert "ben,16" not in told and "sh" in told, told


@needs_system_python
def test_the_teachers_sockets_are_out_of_reach(space, teacher):
    with socket.socket(socket.AF_UNIX) as server:
        server.bind(f"{space.folder}/agent")
        server.listen()
        connect = f"import socket; socket.socket(socket.AF_UNIX).connect('{space.folder}/agent')"
        assert "FileNotFoundError" in teacher({"run.sh": "", "build.sh": f'{PYTHON} -S -c "{connect}"; exit 1'})


def test_toolchains_can_be_read_but_not_changed(space, teacher):
    write(space.folder, {"go/bin/chosen-go": "#!/bin/sh\necho go runs", "go/pkg/tool/.keep": "",
                         "zig/chosen-zig": "#!/bin/sh\necho zig runs"})
    path = f"{space.folder}/go/bin:{space.folder}/zig:{SYSTEM['PATH']}"
    files = {"run.sh": "", "build.sh": f"chosen-go; chosen-zig; touch {space.folder}/go/new; exit 1"}
    told = teacher(files, path=path)
    assert "go runs" in told and "zig runs" not in told and "/zig. If they need a compiler" in told, told
    told = teacher(files, "--toolchain zig", path)
    assert "zig runs" in told and "Read-only file system" in told and not (space.folder / "go/new").exists(), told


def test_submissions_inside_a_readable_folder_stay_hidden(space, teacher):
    told = teacher({"run.sh": "", "build.sh": f"cat {space.folder}/bin/mark.sh {space.folder}/class/ben/*; exit 1"},
                   f"--toolchain {space.folder}")
    assert "private script" in told and "work of ben" not in told, told


def test_a_system_without_namespaces_needs_consent(space):
    """The limit applies only inside the test's own user namespace, in which the teacher is not root."""
    if not has_namespaces():
        pytest.skip("this system allows no user namespaces")
    write(space.folder, {"class/ada/run.sh": "echo ada runs >&2"})
    limited = ["unshare", "--user", "--map-user=1000", "--map-group=1000", "--keep-caps", "sh", "-c",
               'echo 0 >/proc/sys/user/max_user_namespaces && exec "$@"', "sh",
               space.cli, "grade", "--programs", "class", "--explain"]
    refused, allowed = (subprocess.run([*limited, *more], cwd=space.folder, capture_output=True, text=True, check=False)
                        for more in ([], ["--allow-unconfined"]))
    assert (refused.returncode, refused.stdout) == (2, "") and "--allow-unconfined" in refused.stderr, refused
    assert "ada runs" in allowed.stdout, allowed


def test_an_earlier_table_is_kept(space):
    write(space.folder, {"grades.csv": GRADES, "late/ada/run.sh": ""})
    space.call("grade --programs late --out grades.csv --allow-unconfined", [], 1, "grades.backup-1.csv")
    assert space.text("grades.backup-1.csv") == GRADES and "ada" in space.text("grades.csv")
