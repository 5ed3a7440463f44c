"""The final states of a program on a real server, from every interleaving without any reduction.

A step ends before a call, at a gate, or in a wait for a lock. A statement is interrupted only by
such a wait and before its commit. Each interleaving runs from the first rows.
"""

import time
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, closing
from dataclasses import dataclass, field
from itertools import cycle

from buyer import Buyer
from gates import Gate, Gates, MariaDbGates, PostgresGates
from program import BUYERS, Program, Session, final_state
from servers import Server

LONGEST_STEP_S = 60


@dataclass
class RealStates:
    witnesses: dict[str, list[str]] = field(default_factory=dict)  # the steps to each state
    interleavings: int = 0


class Run:
    """One interleaving, which begins with the choices in `prefix`."""

    def __init__(self, buyers: list[Buyer], gates: Gates, prefix: list[str]) -> None:
        self.buyers = buyers
        self.gates = gates
        self.prefix = prefix
        self.choices: list[str] = []
        self.branches: list[list[str]] = []  # the prefixes of further runs
        self.steps: list[str] = []
        self.is_valid = True
        self.overtaken: set[Buyer] = set()  # the other has moved since these have

    def finish(self, favourites: Iterator[str]) -> None:
        """favourites: for each step, who takes it if the prefix leaves that open."""
        while ready := [it for it in self.settle() if not it.is_done]:
            favourite = next(favourites)
            ready.sort(key=lambda it: it.name != favourite)
            # To learn whether a row is the last, its statement goes on first.
            ready.sort(key=lambda it: it.gate != Gate.ROW or it in self.overtaken)
            self.step(ready)
        assert all(it.is_done for it in self.buyers), "a request has left a transaction open"

    def choose(self, options: list[Buyer]) -> Buyer:
        names = [it.name for it in options]
        name = names[0]
        if len(self.choices) < len(self.prefix):
            name = self.prefix[len(self.choices)]
        elif self.is_valid:
            self.branches += [[*self.choices, it] for it in names[1:]]
        if name not in names:
            raise RuntimeError(f"the real server does not repeat itself after {self.steps}")
        self.choices.append(name)
        return options[names.index(name)]

    def step(self, ready: list[Buyer]) -> None:
        branches = len(self.branches)
        buyer = self.choose(ready)
        was_at_row, errors = buyer.gate == Gate.ROW, buyer.errors
        self.steps.append(f"{buyer.name}: {'(goes on)' if buyer.gate else buyer.next_statement}")
        buyer.step()
        is_blocked = buyer not in self.settle()
        if was_at_row and (is_blocked or buyer.gate == Gate.ROW or buyer.errors > errors):
            # That gate was in the middle of a statement, where the other must not move.
            del self.branches[branches:]
            self.is_valid &= buyer not in self.overtaken
        self.overtaken = {it for it in self.buyers if it is not buyer and it in ready}

    def settle(self) -> list[Buyer]:
        """Waits until nothing moves, and returns those who do not wait for a lock."""
        deadline = time.monotonic() + LONGEST_STEP_S
        while time.monotonic() < deadline:
            # In this order: a wait for a lock lasts only if its holder has stopped before.
            stopped = [it for it in self.buyers if it.has_stopped()]
            moving = [it for it in self.buyers if it not in stopped]
            if all(self.gates.is_blocked(it.name) for it in moving):
                if stopped:
                    return stopped
                self.end_deadlock()
            moving[0].is_idle.wait(0.001)
        raise RuntimeError(f"a step does not end after {self.steps}")

    def end_deadlock(self) -> None:
        """InnoDB ends it at once by itself."""
        if isinstance(self.gates, PostgresGates) and self.gates.is_deadlocked():
            victim = self.choose(self.buyers)
            self.steps.append(f"{victim.name}: (is the victim of the deadlock)")
            self.gates.end_deadlock(victim.name)
            victim.is_idle.wait(LONGEST_STEP_S)


class Oracle:
    def __init__(self, program: Program, server: Server, stack: ExitStack) -> None:
        self.program = program
        self.own = stack.enter_context(closing(server.connect()))
        self.sessions: dict[str, Session] = {
            name: stack.enter_context(closing(server.connect())) for name in BUYERS
        }
        self.gates: Gates = (PostgresGates if server.store == "postgres" else MariaDbGates)(
            self.own
        )
        self.gates.install(program)
        self.states = RealStates()

    def run(self, prefix: list[str], favourites: Iterable[str]) -> list[list[str]]:
        """Returns the prefixes of the interleavings that branch off."""
        self.gates.reset(self.program, self.sessions)
        requests = self.program.requests
        buyers = [Buyer(it, requests[it], self.sessions[it], self.gates) for it in BUYERS]
        run = Run(buyers, self.gates, prefix)
        run.finish(cycle(favourites))
        if run.is_valid:
            self.states.interleavings += 1
            state = final_state(self.program, self.own, {it.name: it.seen for it in buyers})
            self.states.witnesses.setdefault(state, run.steps)
        return run.branches


def real_states(program: Program, server: Server) -> RealStates:
    with ExitStack() as stack:
        oracle = Oracle(program, server, stack)
        prefixes: list[list[str]] = [[]]
        while prefixes:
            prefixes += oracle.run(prefixes.pop(), BUYERS[:1])
        return oracle.states


def some_real_states(program: Program, server: Server) -> RealStates:
    """Of the two serial runs, and the two in which the buyers alternate."""
    with ExitStack() as stack:
        oracle = Oracle(program, server, stack)
        for favourites in (BUYERS[:1], BUYERS[1:], BUYERS, BUYERS[::-1]):
            oracle.run([], favourites)
        return oracle.states
