"""Compares the final states of drawproof's orders with those of a real server. ./run starts it."""

import argparse
import signal
import sys
import time
from collections import Counter
from contextlib import ExitStack
from pathlib import Path

import hermitage
from generator import generated
from oracle import RealStates, real_states, some_real_states
from ours import OurStates, our_states
from program import Program
from servers import Server, real_server

MOST_SHOWN = 3
MOST_CANDIDATES = 40


def program_of(seed: int, server: Server) -> Program:
    """Most random programs have one final state, so no order could be missed.

    A seed takes its first candidate that shows enough states in a few runs on the real server.
    """
    enough = (1, 2, 2, 2, 2, 3, 3)[seed % 7]
    for candidate in range(MOST_CANDIDATES):
        program = generated(seed, candidate, server.store)
        try:
            if len(some_real_states(program, server).witnesses) >= enough:
                break
        except RuntimeError:  # the comparison meets it again, and reports it
            break
    return program


def differences(real: RealStates, ours: OurStates) -> list[str]:
    missing = sorted(real.witnesses.keys() - ours.states, key=lambda it: len(real.witnesses[it]))
    impossible = sorted(ours.states - real.witnesses.keys())
    return [
        *ours.faults,
        *("\n    ".join([f"missing: {it}", *real.witnesses[it]]) for it in missing[:MOST_SHOWN]),
        *(f"impossible: {it}" for it in impossible[:MOST_SHOWN]),
    ]


def differences_from_table(cell: hermitage.Cell, real: RealStates, ours: OurStates) -> list[str]:
    return [
        f"the anomaly should{'' if cell.is_expected else ' not'} happen {where}"
        for where, states in (("on the server", set(real.witnesses)), ("in ours", ours.states))
        if cell.is_among(states) != cell.is_expected
    ]


class Comparison:
    def __init__(self, build: Path, options: list[str], stack: ExitStack) -> None:
        self.drawproof = build / "drawproof"
        self.work = build / "differential"
        self.options = options
        self.stack = stack
        self.servers: dict[str, Server] = {}
        self.totals: Counter[str] = Counter()

    def server(self, store: str) -> Server:
        if store not in self.servers:
            self.servers[store] = self.stack.enter_context(real_server(store))
        return self.servers[store]

    def add(self, program: Program, cell: hermitage.Cell | None = None) -> None:
        server = self.server(program.store)
        case = self.work / program.name
        case.mkdir(parents=True, exist_ok=True)
        (case / "program.json").write_text(program.to_json())
        print(f"{program.name}: ", end="", flush=True)
        began = time.monotonic()
        try:
            real = real_states(program, server)
        except RuntimeError as error:
            print(f"the oracle fails: {error}\n  the program is {case}/program.json", flush=True)
            self.totals.update(["programs", "without an oracle"])
            return
        middle = time.monotonic()
        ours = our_states(self.drawproof, self.options, case, server)
        print(
            f"{len(real.witnesses)} states in {real.interleavings} interleavings "
            f"({middle - began:.1f} s); ours {len(ours.states)} in {ours.orders} orders "
            f"({time.monotonic() - middle:.1f} s)"
        )
        found = differences(real, ours) + (differences_from_table(cell, real, ours) if cell else [])
        for line in found + [f"the program is {case}/program.json"] * bool(found):
            print(f"  {line}", flush=True)
        self.totals.update(
            {
                "programs": 1,
                "disagree": bool(found),
                "incomplete": ours.is_incomplete,
                "with several states": len(real.witnesses) > 1,
                "interleavings": real.interleavings,
                "orders": ours.orders,
                "real states": len(real.witnesses),
                "missing": len(real.witnesses.keys() - ours.states),
                "impossible": len(ours.states - real.witnesses.keys()),
            }
        )


def arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="run BUILD")
    parser.add_argument("--build", type=Path, required=True, help=argparse.SUPPRESS)
    parser.add_argument("--seeds", metavar="FIRST..LAST", help="odd ones are for MariaDB")
    parser.add_argument("--hermitage", metavar="I/N", help="this share of Hermitage's table")
    parser.add_argument("--program", type=Path, nargs="+", default=[], help="stored programs")
    parser.add_argument("options", nargs="*", help="after --: for drawproof prove")
    given = parser.parse_args()
    if not (given.seeds or given.hermitage or given.program):
        parser.error("expected --seeds, --hermitage or --program")
    return given


def main() -> int:
    given = arguments()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # so that the servers are stopped
    with ExitStack() as stack:
        comparison = Comparison(given.build, given.options, stack)
        for file in given.program:
            comparison.add(Program.from_json(file.read_text()))
        if given.seeds:
            first, last = map(int, given.seeds.split(".."))
            for seed in range(first, last + 1):
                server = comparison.server("mariadb" if seed % 2 else "postgres")
                comparison.add(program_of(seed, server))
        if given.hermitage:
            index, count = map(int, given.hermitage.split("/"))
            for cell in hermitage.cells()[index::count]:
                comparison.add(cell.program, cell)
    print(", ".join(f"{name}: {count:d}" for name, count in comparison.totals.items()))
    totals = comparison.totals
    return 1 if not totals or totals["disagree"] or totals["without an oracle"] else 0


if __name__ == "__main__":
    sys.exit(main())
