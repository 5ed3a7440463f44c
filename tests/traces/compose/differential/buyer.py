"""One request on a real server, in a thread that moves only when the oracle lets it."""

import threading

from gates import Gate, Gates
from postgres_session import with_parameters
from program import Answer, Block, Session, run_request

CANCELLED, DEADLOCK = "57014", "40P01"
# Errors that a race or the data can cause. Any other one is a mistake of the generator.
EXPECTED_ERRORS = {"23502", "23503", "23505", "23514", "40001", DEADLOCK} | {
    *("1020", "1048", "1062", "1213", "1451", "1452", "1467", "4025")
}


def touches_no_data(statement: str) -> bool:
    return statement.startswith(("BEGIN", "SET"))


class Buyer:
    def __init__(self, name: str, blocks: list[Block], session: Session, gates: Gates) -> None:
        self.name = name
        self.session = session
        self.gates = gates
        self.seen: list[str] = []
        self.errors = 0
        self.has_just_begun = False  # a transaction
        self.prepared: set[str] = set()
        self.next_statement = ""
        self.gate: Gate | None = None  # at which it is known to wait
        self.is_done = False
        self.is_idle = threading.Event()  # before a call, or done
        self.gate_number = 1
        self.may_send = threading.Semaphore(0)
        self.failure: Exception | None = None
        threading.Thread(target=self.run, args=[blocks], daemon=True).start()

    def run(self, blocks: list[Block]) -> None:
        try:
            self.seen = run_request(blocks, self)
        except Exception as failure:  # has_stopped() raises it in the oracle's thread
            self.failure = failure
        self.is_done = True
        self.is_idle.set()

    def prepare(self, statement: str) -> None:
        """That is a call of its own, at which PostgreSQL takes the snapshot of a transaction.

        The session keeps its statements from earlier runs, so a query stands for the call.
        """
        text = with_parameters(statement)[0]
        if self.has_just_begun and text not in self.prepared:
            self.send(["SELECT 'prepare'"], "text")
        self.prepared.add(text)

    def send(self, statements: list[str], how: str) -> Answer:
        if how == "prepared":
            self.prepare(statements[0])
        self.has_just_begun = statements[-1].startswith("BEGIN")
        if not all(map(touches_no_data, statements)):
            self.next_statement = statements[0]
            self.is_idle.set()
            self.may_send.acquire()
        gated = statements[:1]
        for previous, statement in zip(statements, statements[1:]):
            # A gate after BEGIN would take the snapshot of the transaction too early.
            gated += [statement] if touches_no_data(previous) else [self.gates.between, statement]
        answer = self.session.send(gated, how)
        error = DEADLOCK if answer.error == CANCELLED else answer.error
        if error and error not in EXPECTED_ERRORS:
            raise RuntimeError(f"error {error} in {statements}")
        self.errors += bool(error)
        results = [it for it, sent in zip(answer.results, gated) if sent != self.gates.between]
        return Answer(results, error)

    def has_stopped(self) -> bool:
        """Whether it is idle or at a gate. It then stays so until step()."""
        if self.failure:
            raise self.failure
        if not self.is_idle.is_set() and not self.gate:
            self.gate = self.gates.reached(self.name, self.gate_number)
        return self.is_idle.is_set() or self.gate is not None

    def step(self) -> None:
        if self.gate:
            self.gate = None
            self.gates.open(self.name, self.gate_number)
            self.gate_number += 1
        else:
            self.is_idle.clear()
            self.may_send.release()
        self.is_idle.wait(0.001)  # only saves questions to the server
