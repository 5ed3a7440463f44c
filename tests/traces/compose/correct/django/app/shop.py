"""Sells three seats. A buyer who asks again gets the same answer."""

import django
from django.conf import settings
from django.core.wsgi import get_wsgi_application
from django.db import models, transaction
from django.http import HttpResponse
from django.urls import path

DATABASE = {"HOST": "db", "NAME": "postgres", "USER": "shop", "PASSWORD": "word"}
settings.configure(
    ALLOWED_HOSTS=["*"],
    ROOT_URLCONF=__name__,
    SECRET_KEY="of a test",
    DATABASES={"default": {"ENGINE": "django.db.backends.postgresql", **DATABASE}},
)
django.setup()


class Seat(models.Model):
    id = models.IntegerField(primary_key=True)
    buyer = models.TextField(null=True)

    class Meta:
        app_label = "shop"


@transaction.atomic
def buy(request, buyer):
    seats = list(Seat.objects.select_for_update().order_by("id"))
    seat = next((seat for seat in seats if seat.buyer in (buyer, None)), None)
    if seat is None:
        return HttpResponse("sold out")
    seat.buyer = buyer
    seat.save()
    return HttpResponse("sold")


def sold(request):
    return HttpResponse(Seat.objects.exclude(buyer=None).count())


urlpatterns = [path("buy/<buyer>", buy), path("sold", sold)]
application = get_wsgi_application()
