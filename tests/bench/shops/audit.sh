#!/bin/sh
# Fails if the query counts more than one lamp as sold.
set -e
for programs in /usr/lib/postgresql/*/bin; do :; done
sold="$("$programs/psql" -XAt -h db -p 21301 -U shop -c "$1" postgres)"
echo "1 lamp in stock, $sold sold"
[ "$sold" -le 1 ]
