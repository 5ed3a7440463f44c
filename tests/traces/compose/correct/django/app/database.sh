#!/bin/bash
# Sets PostgreSQL up as its official image does: through gosu, with a temporary server, and without a sync of pg_hba.conf.
set -e
if [[ "$(id -u)" == 0 ]]; then
  find /data ! -user nobody -exec chown nobody {} +
  chmod 700 /data
  exec gosu nobody bash "$0"
fi
for programs in /usr/lib/postgresql/*/bin; do :; done  # the latest
PATH="$programs:$PATH"
if [[ ! -s /data/PG_VERSION ]]; then
  initdb --username shop --pwfile <(echo word) /data
  echo "host all all all scram-sha-256" >>/data/pg_hba.conf
  pg_ctl --pgdata /data --options "-h '' -k /data" --wait start
  psql --host /data --username shop --dbname postgres --command \
    'CREATE TABLE shop_seat (id integer PRIMARY KEY, buyer text UNIQUE); INSERT INTO shop_seat VALUES (1), (2), (3)'
  pg_ctl --pgdata /data --mode fast --wait stop
fi
# PostgreSQL refuses to start if a crash has left a lock file half written. No other server uses this folder.
rm -f /data/postmaster.pid /data/.s.PGSQL.5432.lock
# Without the time-out, a shop that loses power would keep its lock for hours.
exec postgres -D /data -h '*' -k /data -c "fsync=$FSYNC" -c idle_in_transaction_session_timeout=10s
