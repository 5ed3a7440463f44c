#!/bin/sh
# Runs PostgreSQL. A new database gets its name only when it is whole.
set -e
for bin in /usr/lib/postgresql/*/bin; do :; done
if [ ! -d /data/pharmacy ]; then
  rm -rf /data/new
  "$bin/initdb" --no-sync --auth trust --username pharmacy --locale C --wal-segsize 1 /data/new >/dev/null
  echo "host all all all trust" >>/data/new/pg_hba.conf
  "$bin/postgres" --single -j -D /data/new postgres </app/schema.sql >/dev/null
  sync
  mv /data/new /data/pharmacy
fi
sync /data
rm -f /data/pharmacy/postmaster.pid
exec "$bin/postgres" -D /data/pharmacy -k '' -h '*' -c shared_buffers=16MB -c log_line_prefix= \
  -c idle_in_transaction_session_timeout=15s -c lock_timeout=10s -c autovacuum=off -c jit=off
