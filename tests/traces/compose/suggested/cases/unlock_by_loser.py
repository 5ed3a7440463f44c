"""The lock is deleted in `finally`, also by a request that did not get it. A third request then
gets in.
"""


FIXED = False  # shop.py sets it
STORES = ["mariadb", "redis"]
SCHEMA = "CREATE TABLE bookings (id serial PRIMARY KEY, room int, buyer varchar(20));\n"
BUYERS = ["buy buyer=ann", "buy buyer=bob", "buy buyer=cyd"]


def buy(sql, buyer):
    is_mine = sql.redis.set("lock:room-7", buyer, nx=True, ex=600)
    try:
        if not is_mine:
            return 409
        holder = sql("SELECT buyer FROM bookings WHERE room = 7")
        if not holder:
            sql("INSERT INTO bookings (room, buyer) VALUES (7, %s)", buyer)
        return 200 if holder in (None, buyer) else 409
    finally:
        if is_mine or not FIXED:
            sql.redis.delete("lock:room-7")
