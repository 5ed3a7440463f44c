"""Checkouts on Redis. Each is wrong unless FIX names one of its fixes."""

import os
import time
import uuid

import redis

FIX = os.environ["FIX"]
store = redis.Redis("db", decode_responses=True, socket_timeout=20)
TAKE_SEAT = """return redis.call("SETNX", KEYS[1], ARGV[1]) == 1
    and redis.call("RPUSH", KEYS[2], ARGV[1])"""


def watch(pipe, *keys):
    """Returns what to read with."""
    if FIX != "watch":
        return store
    pipe.watch(*keys)
    return pipe


def sell(pipe, buyer, *command):
    pipe.multi()
    pipe.execute_command(*command)
    pipe.rpush("orders", buyer)
    pipe.execute()
    return "sold"


def lost_update(pipe, buyer):
    free = int(watch(pipe, "free").get("free"))
    return sell(pipe, buyer, "SET", "free", free - 1) if free > 0 else "sold out"


def check_then_insert(pipe, buyer):
    if store.exists("seat"):
        return "taken"
    if FIX == "unique":
        return "sold" if store.eval(TAKE_SEAT, 2, "seat", "orders", buyer) else "taken"
    store.set("seat", buyer)
    store.rpush("orders", buyer)
    return "sold"


def write_skew(pipe, buyer):
    fares = watch(pipe, "fare:ann", "fare:bob").mget("fare:ann", "fare:bob")
    return "sold out" if any(fares) else sell(pipe, buyer, "INCR", f"fare:{buyer}")


def voucher(pipe, buyer):
    is_valid = watch(pipe, "vouchers").sismember("vouchers", "GIFT")
    return sell(pipe, buyer, "SREM", "vouchers", "GIFT") if is_valid else "used"


def cart(pipe, buyer):
    """Ann checks out, and Bob puts another item into the same cart."""
    if buyer != "ann":
        store.rpush("cart", 500)
        return "added"
    if watch(pipe, "paid").exists("paid"):  # an earlier try has got through
        return "sold"
    total = sum(map(int, watch(pipe, "cart").lrange("cart", 0, -1)))
    pipe.multi()
    pipe.set("paid", total)
    pipe.rename("cart", "sent")
    pipe.execute()
    return "sold"


def early_unlock(pipe, buyer):
    token = uuid.uuid4().hex
    while not store.set("lock", token, nx=True, ex=60):
        time.sleep(0.05)
    if FIX == "late_unlock":  # the lock may expire while the write is on its way
        pipe.watch("lock")
        if pipe.get("lock") != token:
            raise redis.WatchError
    free = int(store.get("free"))
    if FIX != "late_unlock":
        store.delete("lock")
    result = sell(pipe, buyer, "SET", "free", free - 1) if free > 0 else "sold out"
    if FIX == "late_unlock":
        store.delete("lock")
    return result


def run(checkout, buyer):
    while True:
        try:
            with store.pipeline() as pipe:
                return checkout(pipe, buyer)
        except redis.WatchError:
            pass


def audit(case):
    if case == "cart":
        paid, sent = int(store.get("paid")), sum(map(int, store.lrange("sent", 0, -1)))
        return paid == sent, f"{paid} paid for items worth {sent}"
    orders = store.lrange("orders", 0, -1)
    return len(orders) == 1, f"{len(orders)} of 1 sold, to {min(orders)}"


def set_up():
    try:
        if store.set("free", 1, nx=True):
            store.sadd("vouchers", "GIFT")
            store.rpush("cart", 10)
    except redis.ConnectionError:
        return False
    return True
