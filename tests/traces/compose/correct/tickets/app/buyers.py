"""Eight buyers come at random times within ten seconds. Each holds a seat, thinks, and pays.
One walks away, and every third returns the ticket."""

import os
import threading
import time

from common import http


def between(least, most):
    return least + (most - least) * int.from_bytes(os.urandom(2), "big") / 65536


def ask(action, name):
    for _ in range(int(os.environ["TRIES"])):
        try:
            status, answer = http(
                f"shop-{1 + os.urandom(1)[0] % 2}", 8000, f"POST /{action}/{name}"
            )
            if status == 200:
                print(f"{name}: {action}: {answer}\n", end="")
                return answer
        except OSError:
            pass
        time.sleep(1)


def visit(number):
    name = f"buyer{number}"
    time.sleep(between(1, 11))
    if ask("hold", name) == "held" and number != 7:
        time.sleep(between(0.2, 2))
        if ask("pay", name) == "paid" and number % 3 == 0:
            time.sleep(between(0.2, 2))
            ask("return", name)


for number in range(8):
    threading.Thread(target=visit, args=(number,)).start()
