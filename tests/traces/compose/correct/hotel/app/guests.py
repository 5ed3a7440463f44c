"""Seven guests. Each notes what the shop has told them, for the audit."""

import json
import random
import time
import uuid
from concurrent.futures import ThreadPoolExecutor

from wire import Unknown, call

CARD = "pm_card_visa"
PATIENCE_SECONDS = 80


class Leaves(Exception):
    pass


class Guest:
    def __init__(self, name):
        self.name = name
        self.random = random.Random()
        self.notes = {"guest": name, "extras": []}
        self.page = None

    def think(self, least=0.5, most=2):
        time.sleep(self.random.uniform(least, most))

    def ask(self, method, path, data=None):
        """Sends the same form again until an answer comes, or the guest has had enough."""
        key = uuid.uuid4().hex if method == "POST" else None
        deadline = time.monotonic() + PATIENCE_SECONDS
        while time.monotonic() < deadline:
            try:
                status, answer = call("proxy:8080", method, path, data, key, timeout=6)
                if status in (200, 409):
                    return answer
            except Unknown:
                pass
            self.think(1, 3)
        raise Leaves("the shop does not answer")

    def book(self, room, arrival, departure, shuttle=False, looks=1):
        form = {"room": room, "arrival": arrival, "departure": departure, "shuttle": shuttle}
        for look in range(looks):
            if look:
                self.think(4, 7)
            free = self.ask("GET", "/rooms")[room]
            if all(free[str(day)] > 0 for day in range(arrival, departure)):
                self.think()
                booking = self.ask("POST", "/bookings", form | {"guest": self.name})
                if "error" not in booking:
                    self.notes["booking"] = booking["id"]
                    self.page = f"/bookings/{booking['id']}"
                    return
        raise Leaves("sold out")

    def pay(self, method):
        self.think()
        outcome = self.ask("POST", self.page + "/payments", {"method": method}).get("payment")
        if outcome == "succeeded":
            self.notes["told"] = "confirmed"
        self.look()
        return outcome

    def look(self):
        status = self.ask("GET", self.page)["status"]
        if status == "confirmed":
            self.notes["told"] = status
        return status

    def cancel(self):
        self.notes.pop("told", None)
        self.notes["told"] = self.ask("POST", self.page + "/cancel", {})["status"]

    def order(self, item):
        self.think()
        answer = self.ask("POST", self.page + "/extras", {"item": item})
        if "extra" in answer:
            self.notes["extras"].append(answer["extra"])


def wants_the_suite(guest):
    guest.book("suite", 2, 4, looks=5)
    guest.pay(CARD)


def is_declined_first(guest):
    guest.book("double", 1, 3, shuttle=True)
    if guest.pay("pm_card_chargeDeclined") == "failed":
        guest.pay(CARD)


def changes_plans(guest):
    guest.book("double", 2, 5)
    guest.pay(CARD)
    guest.think(2, 4)
    guest.cancel()
    guest.ask("GET", "/rooms")


def walks_away(guest):
    guest.book("single", 1, 3)


def pays_by_debit(guest):
    guest.book("single", 2, 4)
    guest.pay("pm_usBankAccount")
    for _ in range(3):
        guest.think(2, 3)
        if guest.look() != "held":
            break


def orders_extras(guest):
    guest.book("double", 3, 6)
    if guest.pay(CARD) == "succeeded":
        guest.order("breakfast")
        guest.order("parking")


GUESTS = {
    "ada": wants_the_suite,
    "ben": wants_the_suite,
    "cleo": is_declined_first,
    "dev": changes_plans,
    "eve": walks_away,
    "finn": pays_by_debit,
    "gus": orders_extras,
}


def visit(name):
    guest = Guest(name)
    guest.think(0, 15)
    try:
        GUESTS[name](guest)
    except Leaves as reason:
        guest.notes["left"] = str(reason)
    print(guest.notes)
    return guest.notes


with ThreadPoolExecutor(len(GUESTS)) as pool:
    notes = list(pool.map(visit, GUESTS))
with open("/notes/guests.json", "w") as file:
    json.dump(notes, file)
