"""Gates stop a session inside the real server, and the server is asked who waits for what.

A gate is a named lock that the oracle holds. A session passes its gates in the order of their
numbers. They stand between the statements of a message or pipeline, and in a trigger that runs
before the commit of a statement outside a transaction. So that statement is sent unchanged, which
drawproof does not do.
"""

import re
from enum import Enum
from typing import Any, Protocol

from program import BUYERS, Program, Session, execute


class Gate(Enum):
    SURE = "a statement has ended"
    ROW = "a row has been written, which may not be the statement's last"


class Gates(Protocol):
    between: str  # the statement that waits at the next gate

    def install(self, program: Program) -> None:
        """Replaces all that is in the database by the program's schema, and adds the triggers."""

    def reset(self, program: Program, sessions: dict[str, Session]) -> None:
        """Restores the first rows and the sessions. Each buyer's gate 1 is then closed."""

    def open(self, buyer: str, number: int) -> None:
        """Closes the next gate first."""

    def reached(self, buyer: str, number: int) -> Gate | None:
        ...

    def is_blocked(self, buyer: str) -> bool:
        """Whether it waits for a lock of the other buyer."""


def row_of(session: Session, query: str) -> list[Any]:
    rows = execute(session, [query])[0]
    assert isinstance(rows, list)
    return rows[0]


class PostgresGates:
    """A deferred trigger runs at the commit. It waits once, and not for a client's own COMMIT."""

    between = "SELECT gate()"
    FUNCTIONS = """
        CREATE FUNCTION gate() RETURNS void LANGUAGE sql AS $$
          SELECT pg_advisory_xact_lock_shared(current_setting('gate.side')::int,
            nextval('gates_' || current_setting('gate.side'))::int) $$;
        CREATE FUNCTION before_commit() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
          IF current_setting('gate.armed', true) = 'yes'
              AND coalesce(current_query(), '') !~ 'COMMIT$' THEN
            PERFORM set_config('gate.armed', 'no', true), gate();
          END IF;
          RETURN NULL;
        END $$;
        CREATE SEQUENCE gates_0; CREATE SEQUENCE gates_1"""

    def __init__(self, own: Session) -> None:
        self.own = own
        self.pids: dict[str, int] = {}

    def install(self, program: Program) -> None:
        triggers = [
            f"CREATE CONSTRAINT TRIGGER gate AFTER INSERT OR UPDATE OR DELETE ON {table} "
            "INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION before_commit()"
            for table in program.dumps
        ]
        execute(self.own, ["DROP SCHEMA public CASCADE", "CREATE SCHEMA public"])
        execute(self.own, [*program.schema, self.FUNCTIONS, *triggers])

    def reset(self, program: Program, sessions: dict[str, Session]) -> None:
        for side, buyer in enumerate(BUYERS):
            settings = [f"SET gate.side = {side}", "SET gate.armed = yes"]
            execute(sessions[buyer], ["RESET ALL", *settings, "SET deadlock_timeout = '1h'"])
            self.pids[buyer] = row_of(sessions[buyer], "SELECT pg_backend_pid()")[0]
        sequences = [*program.sequences, "gates_0", "gates_1"]
        execute(
            self.own,
            [
                f"TRUNCATE {', '.join(program.dumps)} RESTART IDENTITY",
                *(f"SELECT setval('{it}', 1, false)" for it in sequences),
                *program.rows,
                "SELECT pg_advisory_unlock_all()",
                "SELECT pg_advisory_lock(0, 1), pg_advisory_lock(1, 1)",
            ],
        )

    def open(self, buyer: str, number: int) -> None:
        side = BUYERS.index(buyer)
        close_next = f"SELECT pg_advisory_lock({side}, {number + 1})"
        execute(self.own, [close_next, f"SELECT pg_advisory_unlock({side}, {number})"])

    def reached(self, buyer: str, number: int) -> Gate | None:
        query = (
            "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND NOT granted "
            f"AND classid = {BUYERS.index(buyer)} AND objid = {number}"
        )
        return Gate.SURE if row_of(self.own, query)[0] else None

    def is_blocked(self, buyer: str) -> bool:
        blockers = row_of(self.own, f"SELECT pg_blocking_pids({self.pids[buyer]})")[0]
        return any(pid in blockers for pid in self.pids.values())

    def is_deadlocked(self) -> bool:
        """Two answers of is_blocked() may be of different moments, so this asks both again."""
        return all(self.is_blocked(buyer) for buyer in BUYERS * 2)

    def end_deadlock(self, victim: str) -> None:
        """The server would end the statement whose timer runs out first, which may be either."""
        execute(self.own, [f"SELECT pg_cancel_backend({self.pids[victim]})"])


class MariaDbGates:
    """MariaDB has triggers only for rows, so each written row has a gate."""

    between = "DO gate('SURE')"
    FUNCTION = """
        CREATE FUNCTION gate(kind TEXT) RETURNS INT BEGIN
          IF @buyer IS NOT NULL AND (kind = 'SURE' OR NOT @@in_transaction) THEN
            SET @gate = @gate + 1;
            DO GET_LOCK(CONCAT(@buyer, @gate, kind), 0);
            DO GET_LOCK(CONCAT(@buyer, @gate), 3600);
          END IF;
          RETURN 0;
        END"""

    def __init__(self, own: Session) -> None:
        self.own = own
        self.threads: dict[str, int] = {}

    def install(self, program: Program) -> None:
        triggers = [
            f"CREATE TRIGGER gate_{event}_{table} AFTER {event} ON {table} "
            "FOR EACH ROW DO gate('ROW')"
            for table in program.dumps
            for event in ("INSERT", "UPDATE", "DELETE")
        ]
        execute(self.own, ["DROP DATABASE shop", "CREATE DATABASE shop", "USE shop"])
        execute(self.own, [*program.schema, self.FUNCTION, *triggers])

    def reset(self, program: Program, sessions: dict[str, Session]) -> None:
        for buyer in BUYERS:
            settings = f"SET @buyer = '{buyer}', @gate = 0, SESSION tx_isolation = DEFAULT"
            execute(sessions[buyer], [settings, "DO RELEASE_ALL_LOCKS()"])
            self.threads[buyer] = row_of(sessions[buyer], "SELECT CONNECTION_ID()")[0]
        execute(
            self.own,
            [
                "SET foreign_key_checks = 0",
                # DELETE would leave records behind, which take locks until they are purged.
                *(f"TRUNCATE {table}" for table in program.dumps),
                "SET foreign_key_checks = 1",
                *(f"ALTER SEQUENCE {it} RESTART" for it in program.sequences),
                *program.rows,
                "DO RELEASE_ALL_LOCKS()",
                *(f"DO GET_LOCK('{buyer}1', 0)" for buyer in BUYERS),
            ],
        )

    def open(self, buyer: str, number: int) -> None:
        close_next = f"DO GET_LOCK('{buyer}{number + 1}', 0)"
        execute(self.own, [close_next, f"DO RELEASE_LOCK('{buyer}{number}')"])

    def reached(self, buyer: str, number: int) -> Gate | None:
        marks = ", ".join(f"IS_USED_LOCK('{buyer}{number}{kind.name}')" for kind in Gate)
        owners = row_of(self.own, f"SELECT {marks}")
        return next((kind for kind, owner in zip(Gate, owners) if owner), None)

    def is_blocked(self, buyer: str) -> bool:
        # information_schema.innodb_trx is a cache, which is not renewed while it is polled.
        status = row_of(self.own, "SHOW ENGINE INNODB STATUS")[2]
        return any(
            re.search(rf"^LOCK WAIT .*^\w+ thread id {self.threads[buyer]},", it, re.M | re.S)
            for it in status.split("---TRANSACTION")[1:]
        )
