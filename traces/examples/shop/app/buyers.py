"""Six buyers come in pairs. Each asks the given shops in turn, until one says yes or no."""

import itertools
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from http.client import HTTPConnection, HTTPException

SHOPS = sys.argv[1:]


def buy(number: int) -> None:
    time.sleep(4 * (1 + number // 2))
    for turn in itertools.count(number):
        shop = HTTPConnection(SHOPS[turn % len(SHOPS)], 8000, timeout=2)
        with suppress(OSError, HTTPException), closing(shop):
            shop.request("POST", f"/buyer{number}")
            answer = {200: "has a seat", 409: "comes too late"}.get(shop.getresponse().status)
            if answer:
                print(f"buyer{number} {answer}\n", end="")
                return
        time.sleep(1)


with ThreadPoolExecutor(6) as buyers:
    list(buyers.map(buy, range(6)))
