"""The database, the cache and the table of jobs."""
import contextlib
import json
import os

import psycopg2.extras
import psycopg2.pool
import redis

BUG = os.environ.get("BUG", "none")

pool = psycopg2.pool.ThreadedConnectionPool(
    0,
    16,
    host="db",
    user="cinema",
    dbname="postgres",
    sslmode="disable",
    connect_timeout=3,
    keepalives_idle=10,
    keepalives_interval=3,
    keepalives_count=3,
    tcp_user_timeout=20000,
    cursor_factory=psycopg2.extras.NamedTupleCursor,
)
pool.minconn = 3  # Keeps that many open, but opens none before it is needed.
cache = redis.Redis("cache", socket_timeout=1, socket_connect_timeout=1)


class Transaction:
    def __init__(self, cursor):
        self.cursor = cursor

    def run(self, statement, *values):
        """Returns the number of changed rows."""
        self.cursor.execute(" ".join(statement.split()), values)
        return self.cursor.rowcount

    def one(self, statement, *values):
        self.run(statement, *values)
        return self.cursor.fetchone()

    def all(self, statement, *values):
        self.run(statement, *values)
        return self.cursor.fetchall()


@contextlib.contextmanager
def transaction(single=False):
    """With `single`, each statement commits by itself."""
    connection = pool.getconn()
    try:
        connection.autocommit = single
        yield Transaction(connection.cursor())
        connection.commit()
    finally:
        try:
            connection.rollback()
        except psycopg2.Error:
            connection.close()
        pool.putconn(connection)


def query(statement, *values):
    with transaction(single=True) as db:
        return db.all(statement, *values)


def change(statement, *values):
    with transaction(single=True) as db:
        return db.run(statement, *values)


def cached(key, seconds, load):
    """The shop also works without its cache."""
    try:
        found = cache.get(key)
    except redis.RedisError:
        return load()
    if found:
        return json.loads(found)
    value = load()
    with contextlib.suppress(redis.RedisError):
        cache.setex(key, seconds, json.dumps(value))
    return value


def forget(*keys):
    with contextlib.suppress(redis.RedisError):
        cache.delete(*keys)


def add_job(db, kind, name, *arguments, after=0):
    db.run(
        """INSERT INTO jobs (id, kind, input, due)
              VALUES (%s, %s, %s, now() + %s * interval '1 second') ON CONFLICT DO NOTHING""",
        f"{kind}:{name}",
        kind,
        json.dumps(arguments),
        after,
    )
