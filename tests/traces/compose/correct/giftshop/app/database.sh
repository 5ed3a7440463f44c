#!/bin/sh
# Runs PostgreSQL. A new database gets its name only when it is whole, because a crash may come first.
set -e
for programs in /usr/lib/postgresql/*/bin; do :; done  # the latest
if [ ! -d /data/shop ]; then
  rm -rf /data/new
  "$programs/initdb" --no-sync --auth trust --username shop --locale C --wal-segsize 1 /data/new >/dev/null
  echo "host all all all trust" >>/data/new/pg_hba.conf
  "$programs/postgres" --single -D /data/new postgres </app/tables.sql >/dev/null
  sync
  mv /data/new /data/shop
fi
sync /data
# PostgreSQL refuses to start if a crash has left its lock file half written. No other server uses this folder.
[ ! -e /data/shop/postmaster.pid ] || rm /data/shop/postmaster.pid
# Without the time-out, a shop that loses power would keep its lock for hours.
exec "$programs/postgres" -D /data/shop -k '' -h '*' -c shared_buffers=16MB -c log_line_prefix= \
  -c idle_in_transaction_session_timeout=5s
