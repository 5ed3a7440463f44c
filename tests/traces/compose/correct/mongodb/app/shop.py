"""Sells three seats. A buyer who asks again gets the same answer."""

from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from pymongo import MongoClient
from pymongo.errors import PyMongoError

concerts = MongoClient("db", journal=True, socketTimeoutMS=5000).shop.concerts


def sold():
    return str(len((concerts.find_one(1) or {}).get("buyers", [])))


def buy(buyer):
    concerts.update_one({"_id": 1}, {"$setOnInsert": {"buyers": []}}, upsert=True)
    concerts.update_one({"buyers.2": {"$exists": False}}, {"$addToSet": {"buyers": buyer}})
    # A read could show a purchase that is not in the journal yet. A write waits for that.
    concert = concerts.find_one_and_update({"_id": 1}, {"$inc": {"answers": 1}})
    return "sold" if buyer in concert["buyers"] else "sold out"


class Shop(BaseHTTPRequestHandler):
    def answer(self, work):
        try:
            status, text = 200, work()
        except PyMongoError as error:
            status, text = 503, str(error)
        self.send_response(status)
        self.send_header("Content-Length", len(text.encode()))
        self.end_headers()
        self.wfile.write(text.encode())

    def do_GET(self):
        self.answer(sold)

    def do_POST(self):
        self.answer(lambda: buy(self.path))


ThreadingHTTPServer(("", 8000), Shop).serve_forever()
