"""POST /hold/NAME, /pay/NAME and /return/NAME answer with the state of the order; 503: ask again.
/hook takes the bank's events."""

import _thread
import json
import os
import socket
import time

from common import BUGS, SEATS, atomic, bank, charge, mark_paid, read_http, store

NEW_ORDER = (
    "r('SADD', 'orders', o) r('HSET', o, 'state', 'held', 'since', r('TIME')[1], "
    "'code', ARGV[1], 'written', ARGV[2]) return 'held'"
)
PROCESS = os.urandom(4).hex()
codes_lock = _thread.allocate_lock()
codes_made = 0


def unlocked_code():
    global codes_made
    number = check = codes_made + 1
    for _ in range(
        200_000 if "threads" in BUGS else 2000
    ):  # check digits; the long loop outlasts a time slice of Python
        check = check * 31 % 97
    codes_made = number
    return f"{PROCESS}-{number}-{check}"


def booking_code():
    if "threads" in BUGS:
        return unlocked_code()
    with codes_lock:
        return unlocked_code()


def hold(name):
    details = booking_code(), time.time()
    if "check_then_act" in BUGS:
        if int(store("GET", "taken") or 0) >= SEATS:
            return store("HGET", name, "state") or "sold out"
        return atomic(
            "if state then return state end r('INCR', 'taken') " + NEW_ORDER, name, *details
        )
    return atomic(
        "if state then return state end "
        f"if tonumber(r('GET', 'taken') or 0) >= {SEATS} then return 'sold out' end "
        "r('INCR', 'taken') " + NEW_ORDER,
        name,
        *details,
    )


def pay(name):
    if "hold_expires" in BUGS:  # it looks at the hold, but does not pin it
        if (state := store("HGET", name, "state")) != "held":
            return state
        return pay_until_done(name, name)
    key = os.urandom(8).hex() if BUGS & {"key_after_charge", "resent_post"} else name
    before = atomic(
        "if state == 'held' then r('HSET', o, 'state', 'paying') end "
        + ("" if "key_after_charge" in BUGS else "r('HSET', o, 'key', ARGV[1]) ")
        + "return state",
        name,
        key,
    )
    if before not in ("held", "paying"):
        return before or "unknown"
    if "key_after_charge" in BUGS:
        key = store("HGET", name, "key") or key
    intent = charge(name, key)
    if "key_after_charge" in BUGS:
        store("HSET", name, "key", key)
    mark_paid(name, intent)
    return "paid"


def pay_until_done(name, key):
    while True:
        try:
            mark_paid(name, charge(name, key))
            return "paid"
        except OSError:
            time.sleep(0.5)


def give_back(name):
    """Half of the price is refunded. The seat stays empty."""
    state, intent = store("HMGET", name, "state", "intent")
    if state != "paid":
        return state or "unknown"
    bank(
        "POST /v1/refunds",
        f"payment_intent={intent}&amount=2000",
        None if "refund_twice" in BUGS else "return-" + name,
    )
    store("HSET", name, "state", "returned")
    return "returned"


def hook(event):
    if event["type"] == "payment_intent.succeeded":
        intent = event["data"]["object"]
        name = store("GET", intent["id"]) if "hook_early" in BUGS else intent["metadata"]["order"]
        if name and "hook_twice" in BUGS:
            store("RPUSH", "jobs", name)
        elif name:
            atomic(
                "if r('SADD', 'events', ARGV[1]) == 1 then r('RPUSH', 'jobs', o) end",
                name,
                event["id"],
            )
    return "ok"


def serve(peer):
    with peer, peer.makefile("rb") as stream:
        try:
            peer.settimeout(10)
            first, body = read_http(stream)
            action, _, name = first[1][1:].partition("/")
            try:
                status, text = 200, hook(json.loads(body)) if action == "hook" else {
                    "hold": hold,
                    "pay": pay,
                    "return": give_back,
                }[action](name)
            except OSError as error:
                status, text = 503, str(error)
            peer.sendall(
                f"HTTP/1.1 {status} -\r\nConnection: close\r\n"
                f"Content-Length: {len(text)}\r\n\r\n{text}".encode()
            )
        except OSError:
            pass


listener = socket.create_server(("", 8000))
while True:
    _thread.start_new_thread(serve, (listener.accept()[0],))
