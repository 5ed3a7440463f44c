"""The measurements of tests/bench/boot/run, in the folder that it has prepared."""

import ctypes
import glob
import os
import resource
import select
import shutil
import statistics
import subprocess
import sys
import time
from pathlib import Path

PROGRAM, RELEASED, SIZE, *PARTS = sys.argv[1:]
IS_LARGE = SIZE == "large"
OVERLAY = os.environ["DRAWPROOF_OVERLAY"]
FIXED_SHOP = {"LOCK_THE_ROW": "yes", "KEEP_THE_KEY": "yes"}
LENIENT = {"MAY_OVERSELL": "yes"}
PR_SET_CHILD_SUBREAPER = 36


def processor_s():
    """Of all descendants. This process is their subreaper, so orphans count too."""
    try:
        while True:
            os.wait()
    except ChildProcessError:
        usage = resource.getrusage(resource.RUSAGE_CHILDREN)
        return usage.ru_utime + usage.ru_stime


def timed(command, variables=None, code=0):
    """Returns the processor time and the wall time."""
    before, began = processor_s(), time.monotonic()
    ended = subprocess.run(
        command, env={**os.environ, **(variables or {})}, capture_output=True, text=True
    )
    wall = time.monotonic() - began
    if ended.returncode != code:
        sys.exit(f"{command} ended with {ended.returncode}:\n{ended.stdout}{ended.stderr}")
    return processor_s() - before, wall


def sweep(program, project, seeds, variables, *options):
    command = [program, "test", f"{project}/compose.yaml", "--seeds", f"1..{seeds}", *options]
    return timed(command, variables)


def shop():
    seeds = 100 if IS_LARGE else 6
    now, wall_of_two = sweep(PROGRAM, "shop", seeds, FIXED_SHOP, "--jobs", "2")
    then, _ = sweep(RELEASED, "shop", seeds, FIXED_SHOP, "--jobs", "2")
    _, wall_of_one = sweep(PROGRAM, "shop", seeds, FIXED_SHOP, "--jobs", "1")
    print(f"shop, {seeds} seeds: {now:.0f} s, released {then:.0f} s, ratio {now / then:.2f}")
    print(f"shop, two jobs: {wall_of_one / wall_of_two:.2f} times the seeds of one")


def further_seed(program, seeds, *options):
    """What a seed after the first one costs on average."""
    options = ["--repeat", "0", "--jobs", "1", *options]
    first, _ = sweep(program, "vendure", 1, LENIENT, *options)
    all_seeds, _ = sweep(program, "vendure", seeds, LENIENT, *options)
    return (all_seeds - first) / (seeds - 1)


def find_failure(project):
    """Returns the processor time of the default command, and the trace that it has shrunk."""
    shutil.rmtree("findings", ignore_errors=True)
    spent, _ = timed([PROGRAM, "test", f"{project}/compose.yaml"], code=1)
    return spent, glob.glob(f"findings/{project}/*.small.json")[0]


def vendure():
    now, calm = further_seed(PROGRAM, 21), further_seed(PROGRAM, 11, "--no-faults")
    then = further_seed(RELEASED, 6)
    print(f"Vendure, a further seed: {now:.1f} s, without faults {calm:.1f} s")
    print(f"Vendure, a further seed, released: {then:.1f} s")


def vendure_default():
    default, trace = find_failure("vendure")
    whole_run = timed([PROGRAM, "replay", "--quiet", trace], code=1)[0]
    boot = whole_run - further_seed(PROGRAM, 6, "--no-faults")
    print(
        f"Vendure, the default command: {default:.0f} s, {default / boot:.2f} boots of {boot:.0f} s"
    )


def steps_back(project, machine):
    """The wall time of a step back and a look at a disk, for each of the last lines of a run."""
    debugger = subprocess.Popen(
        [PROGRAM, "debug", find_failure(project)[1]],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.DEVNULL,
        bufsize=0,
    )

    def ask(command):
        began, output = time.monotonic(), b""
        debugger.stdin.write(f"{command}\nfiles {machine}\nhelp quit\n".encode())
        while b"end the debugger" not in output:
            select.select([debugger.stdout], [], [])
            output += debugger.stdout.read(1 << 16) or sys.exit("debug has ended")
        return time.monotonic() - began

    ask("go end")
    took = [ask("back") for _ in range(15)]
    debugger.communicate(b"quit\n")
    print(
        f"{project}, a step back: median {statistics.median(took):.2f} s, at most {max(took):.2f} s"
    )


def real():
    """The same programs on this machine, in the order of the Compose file."""
    programs = (
        glob.glob(f"{OVERLAY}/usr/lib/postgresql/*/bin") or glob.glob("/usr/lib/postgresql/*/bin")
    )[-1]
    variables = {
        **os.environ,
        **LENIENT,
        "DATABASE": "postgres://shop@127.0.0.1:21301/postgres",
        "PORT": "21300",
        "SHOP": "http://127.0.0.1:21300",
        "VENDURE_DISABLE_TELEMETRY": "true",
        "LD_LIBRARY_PATH": f"{OVERLAY}/usr/lib/x86_64-linux-gnu",
    }
    as_user = ["unshare", "--map-user=1000", "--map-group=1000"]  # PostgreSQL refuses root
    data = os.path.abspath("real-data")

    def start(command, **more):
        return subprocess.Popen(
            command, cwd="vendure", env={**variables, **more}, stdout=subprocess.DEVNULL
        )

    def finish(command, **more):
        if start(command, **more).wait() != 0:
            sys.exit(f"{command} has failed")

    def wait_for(command):
        while start(command).wait() != 0:
            time.sleep(1)

    shutil.rmtree(data, ignore_errors=True)
    node, before = f"{OVERLAY}/opt/node/bin/node", processor_s()
    finish(
        [
            *as_user,
            f"{programs}/initdb",
            "--no-sync",
            "--auth=trust",
            "--username=shop",
            "--locale=C",
            "--encoding=UTF8",
            data,
        ]
    )
    servers = [
        start(
            [
                *as_user,
                f"{programs}/postgres",
                "-D",
                data,
                "-p",
                "21301",
                "-k",
                "",
                "-h",
                "127.0.0.1",
            ]
        )
    ]
    try:
        wait_for([f"{programs}/pg_isready", "--host=127.0.0.1", "--port=21301"])
        finish([node, "seed.js"], SYNCHRONIZE="yes")
        servers.append(start([node, "shop.js"]))
        wait_for(["curl", "-sf", "--noproxy", "*", "http://127.0.0.1:21300/health"])
        finish([node, "buyers.js"])
        finish([node, "audit.js"])
    finally:
        for server in reversed(servers):
            server.terminate()
            server.wait()
    print(f"Vendure for real: {processor_s() - before:.1f} s")


def memory_mb(root):
    """The proportional set sizes of a process and its descendants."""
    total_kib, family = 0, [root]
    for process in family:
        try:
            family += Path(f"/proc/{process}/task/{process}/children").read_text().split()
            lines = Path(f"/proc/{process}/smaps_rollup").read_text().splitlines()
        except OSError:  # it has ended
            continue
        total_kib += sum(int(line.split()[1]) for line in lines if line.startswith("Pss:"))
    return total_kib >> 10


def campaign():
    """With the budget that a machine with 8 GB has by default."""
    Path("campaign.db").unlink(missing_ok=True)
    shutil.rmtree("findings", ignore_errors=True)
    fuzz = subprocess.Popen(
        [
            PROGRAM,
            "fuzz",
            "vendure/compose.yaml",
            "--time",
            "30m",
            "--jobs",
            "2",
            "--seed-base",
            "1",
        ],
        env={**os.environ, **LENIENT, "DRAWPROOF_SNAPSHOT_MB": "2048"},
        stderr=subprocess.DEVNULL,
    )
    most_mb = 0
    while fuzz.poll() is None:
        most_mb = max(most_mb, memory_mb(fuzz.pid))
        time.sleep(2)
    if fuzz.returncode not in (0, 1):
        sys.exit(f"the campaign has ended with {fuzz.returncode}")
    print(f"Vendure, a campaign of 30 minutes: at most {most_mb} MB")


ALL = {
    "shop": shop,
    "shop-debug": lambda: steps_back("shop", "db"),
    "vendure": vendure,
    "vendure-default": vendure_default,
    "vendure-debug": lambda: steps_back("vendure", "db"),
    "real": real,
    "campaign": campaign,
}
ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1)
for part in PARTS or (ALL if IS_LARGE else ["shop", "shop-debug"]):
    ALL[part]()
