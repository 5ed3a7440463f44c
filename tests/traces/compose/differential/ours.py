"""The final states of a program according to `drawproof prove --only orders`."""

import json
import os
import re
import subprocess
from dataclasses import dataclass, field
from pathlib import Path

from servers import Server

PROJECT = Path(__file__).with_name("compose.yaml")
LONGEST_PROOF = "10m"
PRINTED = re.compile(r'audit prints "(.*)"; audit ends with code 0')


@dataclass
class OurStates:
    states: set[str] = field(default_factory=set)
    orders: int = 0
    faults: list[str] = field(default_factory=list)  # apart from the states
    is_incomplete: bool = False  # by a stated limit; the states must agree all the same


def is_stated_limit(why: str, case: Path, server: Server) -> bool:
    """In MariaDB, a call of a function cannot be split after the isolation level has been set."""
    sets_level = "TRANSACTION ISOLATION LEVEL" in (case / "program.json").read_text()
    is_about_a_split = why.startswith("the statements and commits of this call")
    return server.store == "mariadb" and sets_level and is_about_a_split


def our_states(drawproof: Path, options: list[str], case: Path, server: Server) -> OurStates:
    """case: a folder with program.json, which gets proof.json."""
    command = [str(drawproof), "prove", str(PROJECT), "--only", "orders", "--json", "--jobs", "1"]
    variables = {"STORE": server.store, "EMPTY": str(server.empty_files), "CASE": str(case)}
    ended = subprocess.run(
        ["timeout", LONGEST_PROOF, *command, *options],
        cwd=case,
        env=os.environ | variables,
        capture_output=True,
        text=True,
    )
    (case / "proof.json").write_text(ended.stdout)
    searches = json.loads(ended.stdout)["searches"] if ended.stdout else []
    ours = OurStates()
    why = "; ".join(it.get("message", "") for it in searches) or ended.stderr[-1000:]
    ours.is_incomplete = ended.returncode == 6 and is_stated_limit(why, case, server)
    if ended.returncode != 0 and not ours.is_incomplete:
        ours.faults.append(f"drawproof ends with code {ended.returncode}: {why}")
    for search in searches:
        ours.orders += search["counts"].get("orders", 0)
        for state in search.get("final_states", []):
            ours.states.add(match[1] if (match := PRINTED.fullmatch(state)) else state)
        # The requests share only the database. The check that has added these states tries just
        # one preemption, so in a longer program the same mistake would lose states.
        ours.faults += [
            f"the reduction was wrong: {it}"
            for it in search["modelled"]
            if it.startswith("The final states show a conflict")
        ]
    return ours
