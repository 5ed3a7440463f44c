"""Adds the orders 1 to 100 to a hash, two a second. It repeats each until a server has acknowledged it."""
import os, socket, time

PRIMARY, REPLICA = os.environ["PRIMARY"], os.environ["REPLICA"]


def acknowledges(server: str, order: int) -> bool:
    try:
        with socket.create_connection(tuple(server.split(":")), timeout=10) as redis:
            answers = redis.makefile("rb")
            redis.sendall(b"HSET orders %d taken\r\n" % order)
            if not answers.readline().startswith(b":"):
                return False
            if server == PRIMARY and os.environ["MENDED"] == "1":
                redis.sendall(b"WAIT 1 1000\r\n")
                return answers.readline() == b":1\r\n"
            return True  # mistake: the primary answers before the replica has the order
    except OSError:
        return False


server = PRIMARY
for order in range(1, 101):
    while not acknowledges(server, order):
        server = REPLICA if server == PRIMARY else PRIMARY
        time.sleep(0.5)
    time.sleep(0.5)
print("100 orders are acknowledged")
