"""Creates the tables, and the courses, accounts and recurring jobs."""

import django
from django.apps import apps
from django.db import connection, transaction
from django.db.models.functions import Now

django.setup()
from shop.models import Account, Course, CreditEntry, Job, Voucher  # noqa: E402

with transaction.atomic():
    if "shop_course" not in connection.introspection.table_names():
        with connection.schema_editor() as editor:
            for model in apps.get_models():
                editor.create_model(model)
        Course.objects.create(code="pottery-1", price=8000, capacity=1)
        Course.objects.create(code="welding-2", price=12000, capacity=4)
        Course.objects.create(code="baking-3", price=6000, capacity=4)
        Course.objects.create(code="sewing-4", price=5000, capacity=2)
        Voucher.objects.create(code="FIRST", discount=2000, limit=1)
        Voucher.objects.create(code="SPRING", discount=500, limit=10)
        for number in range(1, 8):
            account = Account.objects.create(name=f"c{number}", credit=1000)
            CreditEntry.objects.create(account=account, amount=1000, reason="welcome")
        Job.objects.create(kind="sweep", run_at=Now())
        Job.objects.create(kind="export", run_at=Now())
