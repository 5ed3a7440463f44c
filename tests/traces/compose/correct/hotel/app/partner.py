"""Stands in for a rate service, a shuttle firm and a mail provider. Requests may be repeated."""

import time

from wire import Refused, route, serve

RATES = {"single": 7000, "double": 11000, "suite": 26000}
SHUTTLE_SEATS = 8
rides = {}
mails = {}


@route("GET", "/rates")
def rates(request):
    demand = int(time.time() / 5) % 4
    return {room: rate + 100 * demand for room, rate in RATES.items()}


@route("POST", "/rides")
def reserve_ride(request):
    reference = request.data["reference"]
    if reference not in rides and len(rides) >= SHUTTLE_SEATS:
        raise Refused(409, "the shuttle is full")
    return rides.setdefault(reference, request.data)


@route("POST", "/mails")
def send_mail(request):
    return mails.setdefault(request.data["id"], request.data)


@route("GET", "/statement")
def statement(request):
    return {"rides": list(rides), "mails": list(mails)}


serve()
