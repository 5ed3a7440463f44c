"""Makes random programs. A seed has an endless row of candidates."""

import carts
import checkouts
from draw import Draw, Tables
from program import BUYERS, Block, Call, Program

LEVELS = ("READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE")
# Of a request, without BEGIN and COMMIT. Each further one multiplies the interleavings by about 10.
STATEMENTS = (2, 2, 3, 3, 3)


def begin(is_postgres: bool, level: str) -> list[str]:
    if is_postgres:
        return [f"BEGIN ISOLATION LEVEL {level}"]
    return [f"SET TRANSACTION ISOLATION LEVEL {level}", "BEGIN"]


class Requests:
    def __init__(self, draw: Draw, has_carts: bool, has_checkouts: bool) -> None:
        self.draw = draw
        self.families = [carts] * has_carts + [checkouts] * has_checkouts

    def statement(self, writes: bool) -> str:
        family = self.draw.one(*self.families)
        return str(family.write(self.draw) if writes else family.read(self.draw))

    def single(self, writes: bool) -> Call:
        draw = self.draw
        if carts in self.families and not draw.variables and draw.chance(30):
            call = carts.call_for_id(draw)
        else:
            call = Call([self.statement(writes)], into="n")
        if draw.is_postgres:
            call.how = draw.one("text", "bound", "bound", "prepared")
        if draw.variables and draw.chance(35):
            call.when = draw.one("", "", "not ") + draw.one(*draw.variables)
        draw.variables.append(call.into)
        return call

    def block(self, plan: list[bool]) -> Block:
        """plan: for each statement, whether it writes."""
        draw = self.draw
        start = draw.one(["BEGIN"], begin(draw.is_postgres, draw.one(*LEVELS)))
        end = "ROLLBACK" if draw.chance(8) else "COMMIT"
        if len(plan) > 1 and draw.chance(45):
            statements = [self.statement(it) for it in plan]
            if draw.chance(25):
                statements = [*start, *statements, end]
            how = draw.one("message", "pipeline") if draw.is_postgres else "message"
            return [Call(statements, how)]
        calls = [self.single(it) for it in plan]
        if len(plan) > 1 or draw.chance(10):
            return [*(Call([it]) for it in start), *calls, Call([end])]
        return calls

    def request(self, buyer: str) -> list[Block]:
        draw = self.draw
        draw.begin_request(buyer)
        count = draw.one(*STATEMENTS)
        plan = [draw.chance(35), *(draw.chance(60) for _ in range(count - 1))]
        plan[-1] |= not any(plan)
        blocks = []
        if draw.chance(10 if draw.is_postgres else 35):
            session = "SESSION CHARACTERISTICS AS" if draw.is_postgres else "SESSION"
            level = draw.one(*LEVELS, LEVELS[draw.is_postgres])
            blocks.append([Call([f"SET {session} TRANSACTION ISOLATION LEVEL {level}"])])
        while plan:
            size = draw.one(1, 1, 2, len(plan))
            blocks.append(self.block(plan[:size]))
            del plan[:size]
        return blocks


def generated(seed: int, candidate: int, store: str) -> Program:
    draw = Draw(f"{seed} {candidate}", store)
    has_carts = draw.chance(60)
    has_checkouts = not has_carts or draw.chance(10)
    tables = Tables()
    checkouts.add_stock(draw, tables)
    if has_carts:
        carts.add_tables(draw, tables)
    if has_checkouts:
        checkouts.add_tables(draw, tables)
    maker = Requests(draw, has_carts, has_checkouts)
    # As in a real shop, the buyers often run the same code, each with their own ids and names.
    is_same_code = draw.chance(35)
    before = draw.random.getstate()
    requests = {}
    for buyer in BUYERS:
        if is_same_code:
            draw.random.setstate(before)
        requests[buyer] = maker.request(buyer)
    return Program(f"seed_{seed}", store, requests=requests, **vars(tables))
