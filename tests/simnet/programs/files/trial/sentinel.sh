#!/bin/sh
# Runs a Sentinel, and beside it Redis in the role `primary` or `replica`. A `witness` has no Redis.
set -e
cd /data
[ -e sentinel.conf ] || cat >sentinel.conf <<END
protected-mode no
sentinel resolve-hostnames yes
sentinel monitor shop primary 6379 2
sentinel down-after-milliseconds shop 1000
sentinel failover-timeout shop 3000
END
[ -e redis.conf ] || cat >redis.conf <<END
protected-mode no
loglevel warning
appendonly yes
appendfsync always
repl-diskless-sync-delay 0
$([ "$1" != replica ] || echo "replicaof primary 6379")
END
[ "$1" = witness ] || redis-server ./redis.conf &
exec redis-server ./sentinel.conf --sentinel
