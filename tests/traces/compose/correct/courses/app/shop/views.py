"""The routes. Each may be repeated: the customer names what it creates."""

import json
from typing import Any, Callable

from django.core.exceptions import ObjectDoesNotExist
from django.db import Error
from django.http import HttpRequest, JsonResponse
from django.urls import path

from shop import bank, pages, sales
from shop.models import Account, Booking, Course

View = Callable[..., Any]
urlpatterns = []


def route(method: str, pattern: str) -> Callable[[View], View]:
    def register(view: View) -> View:
        def serve(request: HttpRequest, **names: str) -> JsonResponse:
            if request.method != method:
                return JsonResponse({"error": f"expected {method}"}, status=405)
            try:
                return JsonResponse(view(request, **names))
            except sales.Refused as error:
                return JsonResponse({"error": str(error)}, status=409)
            except ObjectDoesNotExist as error:
                return JsonResponse({"error": str(error)}, status=404)
            except (Error, bank.Unknown) as error:
                print(f"{method} {request.path}: {error!r}")
                return JsonResponse({"error": "try again"}, status=503)

        urlpatterns.append(path(pattern, serve))
        return view

    return register


def summary(booking: Booking) -> dict[str, Any]:
    return {"state": booking.state, "due": booking.due, "credit": booking.credit}


@route("GET", "health")
def health(request: HttpRequest) -> Any:
    return {}


@route("GET", "courses")
def catalogue(request: HttpRequest) -> Any:
    return dict(Course.objects.order_by("code").values_list("code", "price"))


@route("GET", "courses/<code>")
def course(request: HttpRequest, code: str) -> Any:
    return pages.show(code)


@route("GET", "accounts/<name>")
def account(request: HttpRequest, name: str) -> Any:
    bookings = Booking.objects.filter(account_id=name).values_list("ref", "state")
    return {"credit": Account.objects.get(name=name).credit, "bookings": dict(bookings)}


@route("POST", "top-ups")
def top_up(request: HttpRequest) -> Any:
    form = json.loads(request.body)
    sales.top_up(form["ref"], form["account"], form["amount"], form["card"])
    return {"state": "accepted"}


@route("POST", "bookings")
def book(request: HttpRequest) -> Any:
    form = json.loads(request.body)
    extras = form.get("voucher", ""), form.get("use_credit", False)
    return summary(sales.book(form["ref"], form["account"], form["course"], *extras))


@route("GET", "bookings/<ref>")
def status(request: HttpRequest, ref: str) -> Any:
    return summary(Booking.objects.get(ref=ref))


@route("POST", "bookings/<ref>/pay")
def pay(request: HttpRequest, ref: str) -> Any:
    form = json.loads(request.body)
    return summary(sales.pay(ref, form["card"], form["attempt"]))


@route("POST", "bookings/<ref>/withdraw")
def withdraw(request: HttpRequest, ref: str) -> Any:
    return summary(sales.withdraw(ref))


@route("POST", "bookings/<ref>/cancel")
def cancel(request: HttpRequest, ref: str) -> Any:
    return summary(sales.cancel(ref, json.loads(request.body)["refund_to"]))


@route("POST", "webhook")
def webhook(request: HttpRequest) -> Any:
    if not bank.is_signed(request.body, request.headers.get("Stripe-Signature", "")):
        raise sales.Refused("the signature is wrong")
    sales.receive(json.loads(request.body))
    return {}
