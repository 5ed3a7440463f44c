"""Nine customers. After an error each waits a little, and presses the same button again."""
import http.client
import json
import time
from concurrent.futures import ThreadPoolExecutor

VISA, DECLINED, DEBIT = "pm_card_visa", "pm_card_chargeDeclined", "pm_usBankAccount"


class Leaves(Exception):
    pass


class Browser:
    def __init__(self, person, account=None):
        self.person, self.count, self.token = person, 0, ""
        self.token = self.ask("POST", "/sessions", name=account or person)["token"]

    def new_id(self):
        self.count += 1
        return f"{self.person}-{self.count}"

    def ask(self, method, path, **form):
        headers = {"Content-Type": "application/json", "Authorization": f"Bearer {self.token}"}
        for attempt in range(60):
            connection = http.client.HTTPConnection("front", 8080, timeout=15)
            try:
                connection.request(
                    method, path, json.dumps(form).encode() if form else None, headers
                )
                answer = connection.getresponse()
                if answer.status in (200, 409):
                    return json.load(answer)
            except (OSError, ValueError, http.client.HTTPException):
                pass
            finally:
                connection.close()
            time.sleep(min(2 + attempt, 6))
        raise RuntimeError(f"{self.person} never got an answer to {method} {path}")

    def free_seats(self, show):
        return self.ask("GET", f"/shows/{show}/seats")["free"]

    def hold(self, show, seats, **snacks):
        """Takes other seats if these are gone."""
        self.ask("GET", "/programme")
        for _ in range(4):
            free = self.free_seats(show)
            if not set(seats) <= set(free):
                seats = free[-len(seats) :]
            time.sleep(0.5)
            order = self.ask("POST", "/orders", id=self.new_id(), show=show, seats=seats).get("id")
            if order:
                break
        else:
            raise Leaves("found no seat")
        for snack, quantity in snacks.items():
            self.ask("GET", "/snacks")
            self.ask("PUT", f"/orders/{order}/snacks", snack=snack, quantity=quantity)
        time.sleep(1)
        return order

    def pay(self, order, card=VISA, points=0):
        self.ask("POST", f"/orders/{order}/payments", id=self.new_id(), card=card, points=points)

    def tickets(self, order):
        for _ in range(20):
            time.sleep(1.5)
            page = self.ask("GET", f"/orders/{order}")
            if page["state"] in ("expired", "cancelled"):
                raise Leaves(f"the order is {page['state']}")
            if page["state"] == "paid" and all(ticket["code"] for ticket in page["tickets"]):
                return page["tickets"]
        raise Leaves("tired of waiting")

    def join(self):
        self.pay(self.ask("POST", "/memberships", id=self.new_id())["id"])
        self.ask("GET", "/account")


def go_in(person, ticket):
    door = Browser(f"door-{person}", "usher")
    door.ask("POST", "/door/scans", id=door.new_id(), code=ticket["code"])


def ada():
    """Buys the two best seats, and later gives one back."""
    me = Browser("ada")
    order = me.hold(1, ["B3", "B4"], popcorn=1)
    me.pay(order)
    mine, spare = me.tickets(order)
    time.sleep(2)
    me.ask("POST", f"/tickets/{spare['id']}/return")
    go_in("ada", mine)


def ben():
    """Becomes a member for the lower price, and then moves to another seat."""
    me = Browser("ben")
    me.join()
    order = me.hold(3, ["A1"], cola=1)
    me.pay(order)
    [ticket] = me.tickets(order)
    me.ask("PUT", f"/tickets/{ticket['id']}/seat", seat="B2")


def cleo():
    """Pays from her bank account."""
    me = Browser("cleo")
    order = me.hold(2, ["C1", "C2", "C3"], nachos=2)
    me.pay(order, DEBIT)
    me.tickets(order)


def dora():
    """Uses the family's points. Her card is declined, and she looks for another one."""
    me = Browser("dora", "diaz")
    order = me.hold(2, ["A3", "A4"])
    me.pay(order, DECLINED, points=300)
    time.sleep(5)
    me.pay(order, points=300)
    me.tickets(order)


def dario():
    """Shares the account with Dora, and sees another film."""
    me = Browser("dario", "diaz")
    me.ask("GET", "/account")
    order = me.hold(3, ["C4"], nachos=1)
    me.pay(order, points=100)
    me.tickets(order)


def emil():
    """Changes his mind after paying."""
    me = Browser("emil")
    order = me.hold(3, ["B5", "B6"], popcorn=2, cola=2)
    me.pay(order, points=200)
    me.tickets(order)
    me.ask("POST", f"/orders/{order}/cancel")
    me.ask("GET", "/account")


def finn():
    """Hopes for a while that his usual seat comes free."""
    me = Browser("finn")
    for _ in range(5):
        if "B3" in me.free_seats(1):
            break
        time.sleep(2)
    order = me.hold(1, ["B3"])
    me.pay(order)
    me.tickets(order)


def gus():
    """Sends a picture of his ticket to a friend, who tries it at the other door."""
    me = Browser("gus")
    order = me.hold(1, ["A2"])
    me.pay(order)
    [ticket] = me.tickets(order)
    with ThreadPoolExecutor() as doors:
        first = doors.submit(go_in, "gus", ticket)
        time.sleep(2)
        go_in("friend", ticket)
        first.result()


def hana():
    """Joins for one month only, picks seats and never pays for them."""
    me = Browser("hana")
    me.join()
    me.hold(2, ["B1", "B2"], popcorn=1)
    me.ask("DELETE", "/memberships/renewal")


def visit(customer, arrival):
    time.sleep(arrival)
    try:
        customer()
        print(customer.__name__, "is done")
    except Leaves as reason:
        print(customer.__name__, "leaves:", reason)


ARRIVALS = {
    ada: 0.2,
    ben: 1.3,
    cleo: 2.6,
    dora: 4.1,
    dario: 6.4,
    finn: 7.7,
    emil: 9.3,
    gus: 11.2,
    hana: 13.6,
}
with ThreadPoolExecutor(len(ARRIVALS)) as people:
    list(people.map(visit, ARRIVALS, ARRIVALS.values()))
