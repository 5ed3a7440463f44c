// A fixture with a shop of one seat, whose checkout each test writes in Python.
#pragma once

#include "tests/traces/compose/compose_command.h"

namespace compose_command_test {

// A server for a few commands of Redis.
inline constexpr const char* kSmallStore = R"py(import socket, _thread
data = {}
def serve(peer):
    stream = peer.makefile("rb")
    while head := stream.readline():
        name, key, *rest = [(stream.readline(), stream.readline())[1].strip() for _ in range(int(head[1:]))] + [b""]
        value = data.get(key, 0)
        if name == b"INCR": value = data[key] = value + 1
        if name in (b"SET", b"GETSET"): data[key] = int(rest[0])
        if name == b"SETNX": value, data[key] = int(not value), value or int(rest[0])
        if name == b"LPOP": data[key] = max(value - 1, 0)
        peer.sendall(b"$-1\r\n" if name == b"LPOP" and not value else b":%d\r\n" % value)
listener = socket.create_server(("", 6379))
while True: _thread.start_new_thread(serve, (listener.accept()[0],))
)py";

inline constexpr const char* kSmallShopHead = R"py(import os, socket, _thread, time
def command(*words):
    return (f"*{len(words)}\r\n" + "".join(f"${len(str(w))}\r\n{w}\r\n" for w in words)).encode()
def store(*words):
    with socket.create_connection((b"store", 6379)) as peer:
        peer.sendall(command(*words))
        return int(peer.recv(99)[1:])
def sell(name):
    store("INCR", "sold"); store("SET", "owner", len(name))
def audit():
    return store("GET", "sold"), store("GET", "owner")
processes = 1
headers = lambda: ""
)py";

inline constexpr const char* kSmallShopTail = R"py(
def serve(peer):
    with peer, peer.makefile("rb") as stream:
        _, action, name = stream.readline().split()[1].decode().split("/")
        while stream.readline().strip(): pass
        text = "%d sold, to %d" % audit() if action == "audit" else str(globals()[action](name))
        peer.sendall(f"HTTP/1.1 200 OK\r\n{headers()}Content-Length: {len(text)}\r\n\r\n{text}".encode())
listener = socket.create_server(("", 80))
if processes == 2:
    os.fork()
    while True: serve(listener.accept()[0])
while True: _thread.start_new_thread(serve, (listener.accept()[0],))
)py";

inline constexpr const char* kSmallClient = R"py(import socket, sys, _thread, time
def ask(path):
    while True:
        try:
            with socket.create_connection((b"shop", 80), 20) as peer:
                peer.sendall(f"POST {path} HTTP/1.1\r\nContent-Length: 0\r\n\r\n".encode())
                if answer := peer.recv(999): return answer.decode().split("\r\n")[-1]
        except OSError: pass
        time.sleep(1)
def apart(*paths):
    done = []
    for path in paths:
        time.sleep(1.2)
        _thread.start_new_thread(lambda it: done.append(ask(it)), (path,))
    while len(done) < len(paths): time.sleep(0.1)
)py";

class RacingShop : public ComposeCommand {
 protected:
  static constexpr const char* kTwoBuyers = "apart('/buy/ann1', '/buy/barbara2')";
  static constexpr const char* kCheckThenAct =
      "def buy(name):\n    if store('GET', 'sold') == 0: sell(name)";
  static constexpr const char* kAtomic =
      "def buy(name):\n    if store('INCR', 'asked') == 1: sell(name)";
  // It needs a function buy(), which may use sql().
  static constexpr const char* kOnSqlite = R"py(import sqlite3
processes = 2
def sql(statement):
    connection = sqlite3.connect("/shop.db", isolation_level=None)
    try: return connection.execute(statement).fetchall()
    finally: connection.close()
def audit(): return sql("SELECT count(*), min(owner) FROM seats")[0]
sql("CREATE TABLE IF NOT EXISTS seats (owner)")
)py";
  static constexpr const char* kSqliteCheckThenAct =
      "def buy(name):\n    if not sql('SELECT * FROM seats'): sql(f'INSERT INTO seats VALUES "
      "({len(name)})')";

  void add_shop(const std::string& checkout, const std::string& buyers = kTwoBuyers) {
    folder_.write("store.py", kSmallStore);
    folder_.write("shop.py", kSmallShopHead + checkout + kSmallShopTail);
    folder_.write("buyers.py", kSmallClient + buyers);
    folder_.write("audit.py", std::string(kSmallClient) +
                                  "print(state := ask('/audit/all')); sys.exit(int(state[0]) > 1)");
    services_.clear();
    const std::string python = "exec /usr/bin/python3 -S /app/";
    add("store", python + "store.py", "x-drawproof: {faults: [partition]}");
    add("shop", python + "shop.py", "restart: always");
    add("buyers", python + "buyers.py", "depends_on: [shop], x-drawproof: {role: client}");
    add("audit", python + "audit.py", "x-drawproof: {role: final}");
  }
};

}  // namespace compose_command_test
