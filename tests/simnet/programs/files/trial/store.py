"""Keeps texts under their paths, over HTTP. Each must pass a subprocess and a pool of processes first."""

import asyncio
import hashlib
import multiprocessing
import multiprocessing.pool
import os
import sqlite3
import subprocess


def digest_of(text: bytes) -> bytes:
    return hashlib.sha256(text).hexdigest().encode()


async def check(text: bytes, pool: multiprocessing.pool.Pool) -> bool:
    summer = await asyncio.create_subprocess_exec("sha256sum", stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    printed, _ = await summer.communicate(text)
    try:
        computed = await asyncio.to_thread(pool.apply_async(digest_of, (text,)).get, 2)
    except multiprocessing.TimeoutError:
        os._exit(1)  # a pool may never answer again after a worker was killed
    if summer.returncode == 0 and not printed.startswith(computed):
        print("wrong: two processes disagree about a digest")
    return summer.returncode == 0


async def serve(pool: multiprocessing.pool.Pool) -> None:
    database = sqlite3.connect("/data/store.db", isolation_level=None)
    database.executescript(
        "PRAGMA journal_mode = wal; PRAGMA synchronous = full;"
        "CREATE TABLE IF NOT EXISTS texts(path PRIMARY KEY, text)"
    )

    async def answer(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            words = (await reader.readuntil(b"\r\n\r\n")).split()
            text = await reader.readexactly(int(words[words.index(b"Content-Length:") + 1]))
            if words[0] == b"PUT" and await check(text, pool):
                database.execute("REPLACE INTO texts VALUES(?, ?)", (words[1], text))
            row = database.execute("SELECT text FROM texts WHERE path = ?", (words[1],)).fetchone()
            writer.write(b"HTTP/1.0 200 OK\r\n\r\n" + row[0] if row else b"HTTP/1.0 404 Not Found\r\n\r\n")
        except (OSError, EOFError):
            pass  # the client has gone
        writer.close()

    await (await asyncio.start_server(answer, port=8080)).serve_forever()


with multiprocessing.Pool(2) as workers:
    asyncio.run(serve(workers))
