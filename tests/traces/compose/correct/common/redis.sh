#!/bin/sh
# Drops its privileges as the official images of Redis and Valkey do.
set -e
if [ "$(id -u)" = 0 ] && setpriv --dump | grep -q 'Capability bounding set:.*setuid'; then
  find . ! -user nobody -exec chown nobody {} +
  exec setpriv --reuid nobody --regid nogroup --clear-groups --nnp --inh-caps=-all --ambient-caps=-all \
    --bounding-set=-all sh "$0"
fi
# A power loss may tear the last command of the log, which nobody was told of. Redis then refuses to start.
if [ -e appendonlydir/appendonly.aof.manifest ]; then
  echo y | redis-check-aof --fix appendonlydir/appendonly.aof.manifest >/dev/null
fi
exec redis-server --appendonly yes --appendfsync always --protected-mode no
