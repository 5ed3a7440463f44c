"""A program is a schema and the calls of two requests. The shop and the oracle run it alike."""

import json
import re
from dataclasses import asdict, dataclass, field
from typing import Any, Protocol

BUYERS = ("ann", "bob")
Result = int | list[list[Any]]  # the number of changed rows, or the rows


@dataclass
class Call:
    """What a client sends before it waits for an answer.

    how: text, bound or prepared for one statement; message or pipeline for several.
    into: a variable for the first value of the last result, which later statements name as
      `:variable`. One that begins with `id` holds a generated id, so its value is not noted.
    when: the call is made only if this variable is above 0, or with `not ` before it, is not.
    """

    statements: list[str]
    how: str = "text"
    into: str = ""
    when: str = ""


Block = list[Call]  # an error rolls back, and skips the rest of its block


@dataclass
class Program:
    name: str
    store: str
    schema: list[str]
    rows: list[str]  # the statements that fill the empty tables
    dumps: dict[str, str]  # for each table, a query that shows no generated id
    requests: dict[str, list[Block]]
    sequences: list[str] = field(default_factory=list)

    def to_json(self) -> str:
        return json.dumps(asdict(self), indent=1)

    @staticmethod
    def from_json(text: str) -> "Program":
        program = Program(**json.loads(text))
        for blocks in program.requests.values():
            blocks[:] = [[Call(**call) for call in block] for block in blocks]
        return program


@dataclass
class Answer:
    results: list[Result]
    error: str = ""  # the server's code


class Session(Protocol):
    def send(self, statements: list[str], how: str) -> Answer:
        ...


def text_of(result: Result) -> str:
    if isinstance(result, int):
        return str(result)
    return "(" + " ".join(sorted(",".join(map(str, row)) for row in result)) + ")"


def first_value(result: Result) -> Any:
    if isinstance(result, int):
        return result
    return result[0][0] if result else None


def is_due(call: Call, variables: dict[str, Any]) -> bool:
    is_positive = (variables.get(call.when.removeprefix("not ")) or 0) > 0
    return not call.when or is_positive != call.when.startswith("not ")


def with_values(statement: str, variables: dict[str, Any]) -> str:
    def value(match: re.Match[str]) -> str:
        return "NULL" if variables.get(match[1]) is None else str(variables[match[1]])

    return re.sub(r"(?<!:):(\w+)", value, statement)


def run_request(blocks: list[Block], session: Session) -> list[str]:
    """Returns what the request has seen: each result, and `!` with the code of each error."""
    seen: list[str] = []
    variables: dict[str, Any] = {}
    for block in blocks:
        for call in block:
            if not is_due(call, variables):
                continue
            answer = session.send([with_values(it, variables) for it in call.statements], call.how)
            texts = [text_of(it) for it in answer.results]
            if call.into and not answer.error:
                variables[call.into] = first_value(answer.results[-1])
                if call.into.startswith("id") and answer.results[-1]:
                    texts[-1] = "id"
            seen += [text for text, it in zip(texts, call.statements) if not is_control(it)]
            if answer.error:
                seen.append("!" + answer.error)
                if block[0].statements[0].startswith(("BEGIN", "SET")):
                    session.send(["ROLLBACK"], "text")
                break
    return seen


def is_control(statement: str) -> bool:
    return statement.startswith(("BEGIN", "SET", "COMMIT", "ROLLBACK"))


def execute(session: Session, statements: list[str]) -> list[Result]:
    """For statements that must not fail."""
    answer = session.send(statements, "message")
    if answer.error:
        raise RuntimeError(f"error {answer.error} in {statements}")
    return answer.results


def final_state(program: Program, session: Session, seen: dict[str, list[str]]) -> str:
    """One line, such as `ann=(1)/1 | bob=(0) | stock=(lamp,0)`."""
    parts = {buyer: "/".join(seen[buyer]) for buyer in BUYERS}
    parts.update(zip(program.dumps, map(text_of, execute(session, list(program.dumps.values())))))
    return " | ".join(f"{name}={text}" for name, text in parts.items())


def parts_of(state: str) -> dict[str, str]:
    return {name: text for name, _, text in (it.partition("=") for it in state.split(" | "))}
