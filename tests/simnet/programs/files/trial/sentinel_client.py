"""Adds members to a set at the primary that the Sentinels name, and looks for all that were acknowledged."""

import itertools
import socket
import time
from typing import BinaryIO

numbers = itertools.count(1)
added: set[str] = set()


def ask(server: BinaryIO, command: str) -> list[str]:
    """Returns the values of the answer. Raises OSError for an error."""
    server.write(command.encode() + b"\r\n")
    server.flush()
    line = server.readline().decode().strip()
    if not line or line[0] == "-":
        raise ConnectionError(line)
    count = int(line[1:]) if line[0] == "*" else 0
    return [server.readline().decode().strip() for _ in range(2 * count)][1::2]


def connect(host: str, port: int) -> BinaryIO:
    with socket.create_connection((host, port), timeout=0.5) as server:
        return server.makefile("rwb")


def use(sentinel: str) -> None:
    with connect(sentinel, 26379) as server:
        primary = ask(server, "SENTINEL get-master-addr-by-name shop")[0]
    with connect(primary, 6379) as server:
        ask(server, "SADD orders first")  # which a replica refuses
        lost = added - set(ask(server, "SMEMBERS orders"))
        if lost:
            print(f"wrong: the new primary has lost {max(lost, key=lambda order: int(order[6:]))}")
            added.difference_update(lost)
        for number in numbers:
            ask(server, f"SADD orders order-{number}")
            added.add(f"order-{number}")
            print(f"ok order-{number} at {primary}")
            time.sleep(0.5)


for asked in itertools.cycle(["primary", "replica", "witness"]):
    time.sleep(0.5)
    try:
        use(asked)
    except OSError as error:
        print("no answer:", error)
