"""The books. Amounts are in cents, and all times are those of the database's clock."""

from django.db import models

OPEN = ("held", "declined")
SEATED = (*OPEN, "paid")


class Course(models.Model):
    code = models.TextField(primary_key=True)
    price = models.IntegerField()
    capacity = models.IntegerField()
    taken = models.IntegerField(default=0)


class Account(models.Model):
    name = models.TextField(primary_key=True)
    credit = models.IntegerField(default=0)


class CreditEntry(models.Model):
    account = models.ForeignKey(Account, models.PROTECT)
    amount = models.IntegerField()
    reason = models.TextField()


class TopUp(models.Model):
    ref = models.TextField(primary_key=True)
    account = models.ForeignKey(Account, models.PROTECT)
    amount = models.IntegerField()
    credited = models.BooleanField(default=False)


class Voucher(models.Model):
    code = models.TextField(primary_key=True)
    discount = models.IntegerField()
    limit = models.IntegerField()
    used = models.IntegerField(default=0)


class Booking(models.Model):
    """Is waiting, held, declined or paid, and may end as withdrawn, expired or cancelled."""

    ref = models.TextField(primary_key=True)
    account = models.ForeignKey(Account, models.PROTECT)
    course = models.ForeignKey(Course, models.PROTECT)
    voucher = models.ForeignKey(Voucher, models.PROTECT, null=True)
    state = models.TextField()
    credit = models.IntegerField(default=0)  # paid with store credit
    due = models.IntegerField()  # to be paid by card
    refund_to = models.TextField(default="")
    intent = models.TextField(default="")
    created = models.DateTimeField()
    expires = models.DateTimeField(null=True)


class Invoice(models.Model):
    """A credit note has a negative amount."""

    booking = models.ForeignKey(Booking, models.PROTECT)
    amount = models.IntegerField()
    created = models.DateTimeField()


class Posting(models.Model):
    """An invoice in the accountant's journal."""

    invoice = models.OneToOneField(Invoice, models.PROTECT)
    amount = models.IntegerField()
    dated = models.DateTimeField()


class Event(models.Model):
    id = models.TextField(primary_key=True)


class Job(models.Model):
    kind = models.TextField()
    subject = models.TextField(default="")
    run_at = models.DateTimeField()
