"""The anomalies of Hermitage (github.com/ept/hermitage), each at every level of isolation.

The transactions are our own, for two requests. The desk begins with 10, and the lamp with 20.
"""

from collections.abc import Callable
from dataclasses import dataclass

from draw import Tables
from generator import LEVELS, begin
from program import BUYERS, Call, Program, parts_of

ALL_LEVELS = ("READ UNCOMMITTED", *LEVELS)
# For PostgreSQL and MariaDB, in the order of ALL_LEVELS: an x where the anomaly can happen.
EXPECTED = {
    "G0": ("----", "----"),
    "G1a": ("----", "x---"),
    "G1b": ("----", "x---"),
    "G1c": ("----", "x---"),
    "OTV": ("----", "x---"),
    "PMP": ("xx--", "xx--"),
    "PMP-write": ("xx--", "xxx-"),
    "P4": ("xx--", "xxx-"),
    "G-single": ("xx--", "xx--"),
    "G-single-write": ("xx--", "xxx-"),
    "G2-item": ("xxx-", "xxx-"),
    "G2": ("xxx-", "xxx-"),
}


@dataclass
class Anomaly:
    ann: list[list[str]]  # transactions, which commit unless they end with ROLLBACK
    bob: list[list[str]]
    shows: Callable[[dict[str, str]], bool]  # in the parts of a final state


def get(sku: str) -> str:
    return f"SELECT n FROM stock WHERE sku = '{sku}'"


def put(sku: str, n: int) -> str:
    return f"UPDATE stock SET n = {n} WHERE sku = '{sku}'"


def add(sku: str) -> str:
    return f"INSERT INTO stock VALUES ('{sku}', 30)"


def saw(**seen: str) -> Callable[[dict[str, str]], bool]:
    return lambda parts: all(parts[buyer] == text for buyer, text in seen.items())


COUNT = "SELECT count(*) FROM stock WHERE n = 30"
MOVE = [put("desk", 12), put("lamp", 18)]
ANOMALIES = {
    "G0": Anomaly(
        [[put("desk", 11), put("lamp", 21)]],
        [[put("desk", 12), put("lamp", 22)]],
        lambda parts: parts["stock"] in ("(desk,11 lamp,22)", "(desk,12 lamp,21)"),
    ),
    "G1a": Anomaly([[put("desk", 99), "ROLLBACK"]], [[get("desk")]], saw(bob="(99)")),
    "G1b": Anomaly([[put("desk", 99), put("desk", 11)]], [[get("desk")]], saw(bob="(99)")),
    "G1c": Anomaly(
        [[put("desk", 11), get("lamp")]],
        [[put("lamp", 22), get("desk")]],
        saw(ann="1/(22)", bob="1/(11)"),
    ),
    "OTV": Anomaly(
        [["UPDATE stock SET n = n + 1"], MOVE], [[get("desk"), get("lamp")]], saw(bob="(12)/(21)")
    ),
    "PMP": Anomaly([[add("sofa")]], [[COUNT, COUNT]], saw(bob="(0)/(1)")),
    "PMP-write": Anomaly(
        [[add("sofa")]], [[COUNT, "DELETE FROM stock WHERE n = 30"]], saw(bob="(0)/1")
    ),
    "P4": Anomaly(
        [[get("desk"), put("desk", 11)]],
        [[get("desk"), put("desk", 12)]],
        saw(ann="(10)/1", bob="(10)/1"),
    ),
    "G-single": Anomaly([MOVE], [[get("desk"), get("lamp")]], saw(bob="(10)/(18)")),
    "G-single-write": Anomaly(
        [MOVE], [[get("desk"), "DELETE FROM stock WHERE n = 18"]], saw(bob="(10)/1")
    ),
    "G2-item": Anomaly(
        [[get("lamp"), put("desk", 11)]],
        [[get("desk"), put("lamp", 21)]],
        saw(ann="(20)/1", bob="(10)/1"),
    ),
    "G2": Anomaly([[COUNT, add("sofa")]], [[COUNT, add("vase")]], saw(ann="(0)/1", bob="(0)/1")),
}


@dataclass
class Cell:
    program: Program
    anomaly: Anomaly
    is_expected: bool

    def is_among(self, states: set[str]) -> bool:
        return any(self.anomaly.shows(parts_of(it)) for it in states)


def program_of(name: str, store: str, level: str) -> Program:
    def block(statements: list[str]) -> list[Call]:
        end = [] if statements[-1] == "ROLLBACK" else ["COMMIT"]
        return [Call([it]) for it in [*begin(store == "postgres", level), *statements, *end]]

    tables = Tables()
    tables.add("stock", "sku varchar(9) PRIMARY KEY, n int", "sku, n", "('desk', 10), ('lamp', 20)")
    requests = {buyer: list(map(block, getattr(ANOMALIES[name], buyer))) for buyer in BUYERS}
    title = f"{name}_{level.lower().replace(' ', '_')}_{store}"
    return Program(title, store, requests=requests, **vars(tables))


def cells() -> list[Cell]:
    return [
        Cell(program_of(name, store, level), ANOMALIES[name], mark == "x")
        for name, rows in EXPECTED.items()
        for store, row in zip(("postgres", "mariadb"), rows)
        for level, mark in zip(ALL_LEVELS, row)
        if (store, level) != ("postgres", "READ UNCOMMITTED")  # another name for READ COMMITTED
    ]
