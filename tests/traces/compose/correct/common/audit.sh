#!/bin/sh
# The shop still knows the three seats that it has sold.
sold="$(curl --silent --fail --max-time 5 --retry 60 --retry-delay 1 --retry-all-errors http://shop:8000/sold)"
[ "$sold" = 3 ] || { echo "the shop says that \"$sold\" seats are sold" && exit 1; }
