"""The pages of courses, cached in Redis.

A reader that misses leaves a token, and stores its page only if no purge has removed the token.
"""

import json
import uuid
from contextlib import suppress
from typing import Any

import redis
from django.conf import settings
from django.db import transaction
from django.db.models import Count, Q
from django.db.models.functions import Now

from shop.models import Course, Job

cache = redis.Redis("cache", socket_timeout=1, socket_connect_timeout=1, decode_responses=True)
FILL = """if redis.call('GET', KEYS[1]) == ARGV[1] then
  redis.call('SET', KEYS[1], ARGV[2], 'EX', 3600)
end"""


def render(code: str) -> dict[str, Any]:
    waiting = Count("booking", filter=Q(booking__state="waiting"))
    course = Course.objects.annotate(waiting=waiting).get(code=code)
    return {"price": course.price, "free": course.capacity - course.taken, "queue": course.waiting}


def show(code: str) -> Any:
    key, token = f"page:{code}", f"token:{uuid.uuid4()}"
    try:
        cached = cache.get(key)
        if cached and not cached.startswith("token:"):
            return json.loads(cached)
        if cache.set(key, token, nx=True, ex=settings.LEASE):
            page = render(code)
            cache.eval(FILL, 1, key, token, json.dumps(page))
            return page
    except redis.RedisError as error:
        print(f"the page of {code} is not cached: {error}")
    return render(code)


def purge(code: str) -> None:
    cache.delete(f"page:{code}")


def changed(code: str) -> None:
    """Is called within the transaction that changes the course."""
    if settings.BUG == "purge_before_commit":
        purge(code)
        return

    def purge_at_once() -> None:
        with suppress(redis.RedisError):  # The job makes up for it.
            purge(code)

    Job.objects.create(kind="purge", subject=code, run_at=Now())
    transaction.on_commit(purge_at_once)
