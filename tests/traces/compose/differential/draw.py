"""The random choices of one program, and the dialect of its server."""

import random
from dataclasses import dataclass, field
from typing import TypeVar

from program import BUYERS

T = TypeVar("T")


class Draw:
    def __init__(self, seed: str, store: str) -> None:
        self.random = random.Random(seed)
        self.is_postgres = store == "postgres"
        self.serial = f"id {'serial' if self.is_postgres else 'int AUTO_INCREMENT'} PRIMARY KEY"
        self.begin_request(BUYERS[0])

    def begin_request(self, buyer: str) -> None:
        self.me = buyer
        self.variables: list[str] = []  # that the request has set so far
        self.names = 0

    def one(self, *options: T) -> T:
        return self.random.choice(options)

    def chance(self, percent: int) -> bool:
        return self.random.randrange(100) < percent

    def buyer(self) -> str:
        return self.one(self.me, *BUYERS)

    def sku(self) -> str:
        return self.one("'lamp'", "'lamp'", "'desk'")

    def name(self) -> str:
        """For a new row, which a dump shows in place of its id."""
        self.names += 1
        return f"'{self.me}{self.names}'"

    def value(self) -> str:
        if "n" in self.variables and self.chance(60):
            return self.one(":n - 1", ":n + 1")
        return str(self.one(0, 2 + BUYERS.index(self.me)))

    def lock(self) -> str:
        share = "FOR SHARE" if self.is_postgres else "LOCK IN SHARE MODE"
        return self.one("FOR UPDATE", "FOR UPDATE", "FOR UPDATE SKIP LOCKED", share)

    def ignoring(self, insert: str) -> str:
        if self.is_postgres:
            return f"{insert} ON CONFLICT DO NOTHING"
        return insert.replace("INSERT", "INSERT IGNORE", 1)

    def upsert(self, insert: str, table: str, key: str) -> str:
        if self.is_postgres:
            return f"{insert} ON CONFLICT ({key}) DO UPDATE SET n = {table}.n + 1"
        return f"{insert} ON DUPLICATE KEY UPDATE n = n + 1"


@dataclass
class Tables:
    """The members of a Program that describe its database."""

    schema: list[str] = field(default_factory=list)
    rows: list[str] = field(default_factory=list)
    dumps: dict[str, str] = field(default_factory=dict)
    sequences: list[str] = field(default_factory=list)

    def add(self, name: str, definition: str, columns: str, rows: str, options: str = "") -> None:
        self.schema.append(f"CREATE TABLE {name} ({definition}) {options}".strip())
        self.rows.append(f"INSERT INTO {name} ({columns}) VALUES {rows}")
        self.dumps[name] = f"SELECT {columns} FROM {name}"
