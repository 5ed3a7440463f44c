"""Clients for HTTP and Redis that start faster than the usual ones, and what all services share."""

import json
import os
import socket
import time

BUGS = set(os.environ["BUG"].split(","))
SEATS = 4


def read_http(stream):
    """Returns the words of the first line, and the body."""
    first, length = stream.readline().split(), 0
    while (line := stream.readline()) != b"\r\n":
        if not line.endswith(b"\n"):
            raise OSError("cut off")
        if line.lower().startswith(b"content-length:"):
            length = int(line[15:])
    body = stream.read(length)
    if len(body) < length:
        raise OSError("cut off")
    return [word.decode() for word in first], body.decode()


def http(host, port, request, body="", headers=""):
    with socket.create_connection((host.encode(), port), 2) as peer, peer.makefile("rb") as stream:
        peer.sendall(
            f"{request} HTTP/1.1\r\nHost: {host}\r\n{headers}"
            f"Content-Length: {len(body)}\r\n\r\n{body}".encode()
        )
        first, answer = read_http(stream)
        return int(first[1]), answer


def bank(request, form="", key=None):
    headers = (
        "Authorization: Bearer sk_test_1\r\nContent-Type: application/x-www-form-urlencoded\r\n"
    )
    status, answer = http(
        "bank", 12111, request, form, headers + (f"Idempotency-Key: {key}\r\n" if key else "")
    )
    if status != 200:
        raise OSError(f"the bank says {status}")
    return json.loads(answer)


def read_redis(stream):
    line = stream.readline()
    if not line.endswith(b"\n") or line[:1] == b"-":
        raise OSError(f"the store says {line}")
    kind, rest = line[:1], line[1:-2].decode()
    if kind in b"$*" and rest == "-1":
        return None
    if kind == b"*":
        return [read_redis(stream) for _ in range(int(rest))]
    return read_redis_text(stream) if kind == b"$" else rest


def read_redis_text(stream):
    line = stream.readline()
    if not line.endswith(b"\n"):
        raise OSError("cut off")
    return line[:-2].decode()


def store(*words):
    with socket.create_connection((b"store", 6379), 3) as peer, peer.makefile("rb") as stream:
        peer.sendall(
            (f"*{len(words)}\r\n" + "".join(f"${len(str(w))}\r\n{w}\r\n" for w in words)).encode()
        )
        return read_redis(stream)


def atomic(script, name, *arguments):
    """Runs Lua in the store, with `o` for the order and `state` for its state."""
    prelude = "local r, o = redis.call, KEYS[1] local state = r('HGET', o, 'state') "
    return store("EVAL", prelude + script, 1, name, *arguments)


def charge(name, key):
    form = (
        f"amount=4000&currency=eur&payment_method=pm_card_visa&confirm=true&metadata[order]={name}"
    )
    return bank("POST /v1/payment_intents", form, key)["id"]


def mark_paid(name, intent):
    script = (
        "if state ~= 'returned' then r('HSET', o, 'state', 'paid', 'intent', ARGV[1]) "
        "r('SET', ARGV[1], o) end"
    )
    if "clock_skew" in BUGS:  # the last write wins, by the clock of whoever writes
        script = (
            "if tonumber(ARGV[2]) < tonumber(r('HGET', o, 'written')) "
            "then r('HSET', o, 'state', 'stale') return end " + script
        )
    atomic(script, name, intent, time.time())
