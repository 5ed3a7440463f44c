"""Takes jobs from a table. With --late it polls between the polls of the other worker."""

import sys
import time

import checkouts

time.sleep(0.35 if "--late" in sys.argv else 0)
checkouts.work_for_ever()
