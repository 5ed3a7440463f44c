"""A load test of the box office, as a team writes one for Locust. It never retries."""
import random
import time

from locust import HttpUser, task
from locust.exception import StopUser

CUSTOMERS = [
    {"name": "plain", "quantity": 2},
    {"name": "friend1", "quantity": 1, "voucher": "FRIEND"},
    {"name": "friend2", "quantity": 1, "voucher": "FRIEND"},
    {"name": "hasty", "quantity": 2, "closes_tab": True},
    {"name": "unlucky", "quantity": 1, "cards": ["pm_card_chargeDeclined", "pm_card_visa"]},
    {"name": "undecided", "quantity": 2, "cards": [], "closes_tab": True},
    {"name": "sorry", "quantity": 2, "returns": True},
]


def think():
    time.sleep(random.uniform(0.3, 2))


class Customer(HttpUser):
    def ask(self, method, path, refusals=(), **more):
        """Any other error makes Locust exit with 1."""
        with self.client.request(method, path, catch_response=True, **more) as answer:
            if answer.status_code in refusals:
                answer.success()
        if answer.status_code != 200 and answer.status_code != 402:
            raise StopUser()
        return answer.json()

    def buy(self, name, quantity, voucher=None, cards=("pm_card_visa",), **habits):
        time.sleep(random.uniform(0, 15))
        self.ask("GET", "/events/1")
        form = {"email": f"{name}@example.com", "quantity": quantity, "voucher": voucher}
        cart = self.ask("POST", "/carts", json=form)
        think()
        order = self.ask("POST", f"/carts/{cart['id']}/checkout", refusals=(410, 422))
        intent = self.ask("POST", f"/orders/{order['id']}/payment")["intent"]
        for card in cards:
            think()
            self.ask(
                "POST",
                f"http://bank:12111/v1/payment_intents/{intent}/confirm",
                refusals=(402,),
                data={"payment_method": card},
                auth=("sk_test_1", ""),
            )
        if habits.get("closes_tab"):
            return
        time.sleep(random.uniform(0.1, 0.5))
        tickets = self.ask("GET", f"/orders/{order['id']}/thanks")["tickets"]
        if habits.get("returns") and tickets:
            think()
            self.ask("POST", f"/tickets/{tickets[0]}/return")

    @task
    def visit(self):
        self.buy(**CUSTOMERS.pop(0))
        raise StopUser()
