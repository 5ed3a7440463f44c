"""Prints a ticket for each job, frees holds after four seconds, and finishes abandoned payments."""

import time

from common import BUGS, atomic, charge, mark_paid, store

SWEEP = """local left = {} for _, n in ipairs(r('SMEMBERS', 'orders')) do
local s, age = r('HGET', n, 'state'), r('TIME')[1] - r('HGET', n, 'since')
if s == 'held' and age > 4 then r('HSET', n, 'state', 'expired') r('DECR', 'taken') end
if s == 'paying' and age > 8 then table.insert(left, {n, r('HGET', n, 'key')}) end end
return left"""


def print_ticket():
    if "ack_before_work" in BUGS:
        if job := store("BLPOP", "jobs", 1):
            time.sleep(0.02)
            while True:
                try:
                    return atomic(
                        "if not r('LPOS', 'tickets', o) then r('RPUSH', 'tickets', o) end", job[1]
                    )
                except OSError:
                    time.sleep(0.5)
    elif name := store(
        "BLMOVE", "jobs", "jobs", "LEFT", "LEFT", 1
    ):  # waits for a job, and leaves it there
        time.sleep(0.02)
        atomic("if r('LREM', 'jobs', 1, o) == 1 then r('RPUSH', 'tickets', o) end", name)


while True:
    try:
        print_ticket()
        for name, key in atomic(SWEEP, "-"):
            if key:
                mark_paid(name, charge(name, key))
    except OSError:
        time.sleep(1)
