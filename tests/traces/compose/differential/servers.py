"""Real servers outside the simulation, each on a Unix socket in a temporary folder."""

import os
import shutil
import signal
import subprocess
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from mariadb_session import MariaDbSession
from postgres_session import PostgresSession

# The servers refuse to run as root. In a user namespace they see another user, but can still read
# their programs in a checkout that only root may enter.
AS_USER = ["unshare", "--map-user=65534", "--map-group=65534"] if os.getuid() == 0 else []
POSTGRES_SETTINGS = "shared_buffers = 4MB\nfsync = off\nautovacuum = off\njit = off\n"
# Statistics that are renewed in the background would change plans, and with them the locks.
MARIADB_SETTINGS = """[mariadbd]
innodb-buffer-pool-size = 16M
innodb-log-file-size = 8M
innodb-log-buffer-size = 2M
innodb-file-per-table = 0
innodb-flush-log-at-trx-commit = 2
innodb-stats-persistent = 0
innodb-use-native-aio = 0
aria-pagecache-buffer-size = 1M
key-buffer-size = 64K
skip-name-resolve
skip-grant-tables
"""


@dataclass
class Server:
    store: str
    folder: Path

    @property
    def empty_files(self) -> Path:
        """As they were before the start. Simulated servers begin with them too."""
        return self.folder / "empty"

    def connect(self) -> PostgresSession | MariaDbSession:
        return (PostgresSession if self.store == "postgres" else MariaDbSession)(str(self.folder))


def installed(pattern: str) -> Path:
    """The overlay lacks the packages that this machine has."""
    for root in (os.environ["DRAWPROOF_OVERLAY"], "/"):
        if found := sorted(Path(root).glob(pattern)):
            return found[-1]
    raise FileNotFoundError(pattern)


def set_up_postgres(folder: Path) -> list[str]:
    """Makes the files, and returns the command of the server."""
    programs = installed("usr/lib/postgresql/*/bin/initdb").parent
    files = folder / "files"
    options = "--no-sync --auth trust --username shop --locale C --encoding UTF8 --wal-segsize 1"
    command = [*AS_USER, str(programs / "initdb"), *options.split(), str(files)]
    subprocess.run(command, check=True, cwd=folder, stdout=subprocess.DEVNULL)
    with open(files / "pg_hba.conf", "a") as rules:
        rules.write("host all all all trust\n")
    with open(files / "postgresql.conf", "a") as settings:
        settings.write(POSTGRES_SETTINGS)
    return [str(programs / "postgres"), "-D", str(files), "-k", str(folder), "-h", "", "-p", "5432"]


def set_up_mariadb(folder: Path) -> list[str]:
    files = folder / "files"
    files.mkdir()
    (files / "my.cnf").write_text(MARIADB_SETTINGS)
    tables = installed("usr/share/m*/m*_system_tables.sql")  # stored functions need mysql.proc
    command = [
        str(installed("usr/sbin/mariadbd")),
        f"--defaults-file={files}/my.cnf",
        f"--datadir={files}",
        f"--lc-messages-dir={tables.parent}",
        f"--tmpdir={folder}",
    ]
    script = f"CREATE DATABASE shop;\nCREATE DATABASE mysql;\nUSE mysql;\n{tables.read_text()}"
    made = subprocess.run(
        [*AS_USER, *command, "--bootstrap"], input=script, text=True, capture_output=True
    )
    if made.returncode != 0:
        raise RuntimeError(made.stderr)
    return [*command, f"--socket={folder}/socket", "--skip-networking"]


def wait_for(server: Server, process: subprocess.Popen[bytes]) -> None:
    deadline = time.monotonic() + 60
    while process.poll() is None and time.monotonic() < deadline:
        try:
            return server.connect().close()
        except ConnectionError:
            time.sleep(0.1)
    raise RuntimeError(f"{server.store} does not start: {(server.folder / 'log').read_text()}")


@contextmanager
def real_server(store: str) -> Iterator[Server]:
    with tempfile.TemporaryDirectory() as name:
        server = Server(store, Path(name))
        command = (set_up_postgres if store == "postgres" else set_up_mariadb)(server.folder)
        shutil.copytree(server.folder / "files", server.empty_files)
        with open(server.folder / "log", "w") as log:
            process = subprocess.Popen([*AS_USER, *command], cwd=name, stdout=log, stderr=log)
        try:
            wait_for(server, process)
            yield server
        finally:
            process.send_signal(signal.SIGQUIT if store == "postgres" else signal.SIGKILL)
            process.wait()
