#!/bin/sh
# Runs PostgreSQL. The first start makes the database, and names its folder when it is complete.
set -e
bin=/usr/lib/postgresql/15/bin
if [ ! -d /data/grocer ]; then
  rm -rf /data/new
  $bin/initdb --no-sync --auth trust --username grocer --locale C --wal-segsize 1 \
    /data/new >/dev/null
  echo "host all all all trust" >>/data/new/pg_hba.conf
  $bin/postgres --single -j -D /data/new postgres </app/schema.sql >/dev/null
  sync
  mv /data/new /data/grocer
fi
sync /data
rm -f /data/grocer/postmaster.pid
exec $bin/postgres -D /data/grocer -k '' -h '*' -c shared_buffers=16MB -c log_line_prefix= \
  -c idle_in_transaction_session_timeout=15s -c lock_timeout=8s -c autovacuum=off -c jit=off
