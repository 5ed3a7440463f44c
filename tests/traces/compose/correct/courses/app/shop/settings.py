"""Django's settings, and those of the shop."""

import os
from datetime import timedelta

BUG = os.environ.get("BUG", "none")
HOLD = timedelta(seconds=int(os.environ["HOLD_SECONDS"]))
LEASE = timedelta(seconds=int(os.environ["LEASE_SECONDS"]))

SECRET_KEY = "unused"
ALLOWED_HOSTS = ["*"]
INSTALLED_APPS = ["shop"]
ROOT_URLCONF = "shop.views"
MIDDLEWARE = ["django.middleware.common.CommonMiddleware"]
DEFAULT_AUTO_FIELD = "django.db.models.AutoField"
USE_I18N = False
USE_TZ = True
TIME_ZONE = "UTC"
DATABASES = {
    "default": {
        "ENGINE": "django.db.backends.postgresql",
        "HOST": "db",
        "NAME": "postgres",
        "USER": "courses",
        "CONN_MAX_AGE": 600,
        "OPTIONS": {"connect_timeout": 3, "keepalives_idle": 5, "keepalives_interval": 2},
    }
}
LOGGING = {
    "version": 1,
    "handlers": {"console": {"class": "logging.StreamHandler"}},
    "loggers": {"django.request": {"handlers": ["console"], "level": "ERROR"}},
}
