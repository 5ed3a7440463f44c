#!/bin/bash
# Sums numbers in a pipeline, for bash and for BusyBox. A fault may kill any part of it.
set -o pipefail
round=0
while sleep 1; do
  round=$((round + 1))
  last=$((100 * round))
  seq "$last" | sort -r | awk '{ sum += $1 } END { print sum }' >/data/sum.new || continue
  mv /data/sum.new /data/sum && sum="$(cat /data/sum)" || continue
  if [ "$sum" = $((last * (last + 1) / 2)) ]; then
    echo "ok $sum"
  else
    echo "wrong: the sum up to $last is '$sum'"
  fi
done
exit 1
