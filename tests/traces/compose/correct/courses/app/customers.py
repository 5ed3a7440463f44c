"""Seven customers and a visitor. What the shop has confirmed to them is kept for the audit."""

import json
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from browser import ask

GOOD, BAD = "pm_card_visa", "pm_card_chargeDeclined"
receipts: dict[str, str] = {}


def act(ref: str, action: str, **form: Any) -> str:
    answer = ask(f"/bookings/{ref}/{action}", form)
    print(ref, action, answer)
    if "state" in answer:
        receipts[ref] = answer["state"]
    return str(answer.get("state", "refused"))


def book(ref: str, course: str, **extras: Any) -> str:
    ask(f"/courses/{course}")
    form = {"ref": ref, "account": ref.split("-")[0], "course": course}
    answer = ask("/bookings", form | extras)
    if "error" in answer:  # The voucher is used up.
        answer = ask("/bookings", form)
    print(ref, "book", answer)
    time.sleep(0.4)
    return str(answer["state"])


def pay(ref: str, card: str = GOOD) -> bool:
    paid = act(ref, "pay", card=card, attempt=card) == "paid"
    if receipts.get(ref) == "waiting":
        del receipts[ref]
    return paid


def cancels_to_card() -> None:
    if book("c1-1", "pottery-1") == "held" and pay("c1-1"):
        time.sleep(3)
        act("c1-1", "cancel", refund_to="card")


def waits_for_a_seat() -> None:
    state = book("c2-1", "pottery-1")
    for _ in range(8):
        if state == "waiting":
            time.sleep(1)
            state = ask("/bookings/c2-1")["state"]
    if state != "held" or not pay("c2-1"):
        act("c2-1", "withdraw")


def tries_two_cards() -> None:
    if book("c3-1", "welding-2", voucher="FIRST") == "held" and not pay("c3-1", BAD):
        time.sleep(1.5)
        pay("c3-1")


def cancels_to_credit() -> None:
    if book("c4-1", "baking-3", voucher="FIRST") == "held" and pay("c4-1"):
        time.sleep(2.5)
        act("c4-1", "cancel", refund_to="credit")
        time.sleep(1)
    if book("c4-2", "welding-2", use_credit=True) == "held":
        pay("c4-2")


def tops_up() -> None:
    ask("/top-ups", {"ref": "c5-0", "account": "c5", "amount": 1500, "card": GOOD})
    time.sleep(2)
    ask("/accounts/c5")
    if book("c5-1", "baking-3", voucher="SPRING", use_credit=True) == "held":
        pay("c5-1")


def gives_up() -> None:
    if book("c6-1", "welding-2", voucher="SPRING", use_credit=True) == "held":
        pay("c6-1", BAD)
    time.sleep(1.5)
    act("c6-1", "withdraw")


def walks_away() -> None:
    book("c7-1", "sewing-4", use_credit=True)


def browses() -> None:
    for _ in range(4):
        for code in ask("/courses"):
            ask(f"/courses/{code}")
            time.sleep(0.7)


STARTS = {
    cancels_to_card: 0.2,
    walks_away: 0.5,
    browses: 0.9,
    tries_two_cards: 1.3,
    waits_for_a_seat: 1.7,
    cancels_to_credit: 2.4,
    tops_up: 3.6,
    gives_up: 4.5,
}
with ThreadPoolExecutor(len(STARTS)) as pool:
    began, visits = time.monotonic(), []
    for visit, start in STARTS.items():
        time.sleep(max(0.0, began + start - time.monotonic()))
        visits.append(pool.submit(visit))
    for running in visits:
        running.result()
Path("/receipts/all.json").write_text(json.dumps(receipts))
