"""Runs the job of CASE again and again. With --late it polls between the other worker's polls."""

import os
import sys
import time

import checkouts

time.sleep(0.35 if "--late" in sys.argv else 0)
with checkouts.session() as sql:
    while True:
        getattr(checkouts, "job_of_" + os.environ["CASE"])(sql)
        time.sleep(0.7)
