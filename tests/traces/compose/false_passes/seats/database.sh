#!/bin/sh
# Runs PostgreSQL with schema.sql. Other machines log in with a password. With TLS=yes it offers TLS, as Debian's does.
set -e
for programs in /usr/lib/postgresql/*/bin; do PATH=$programs:$PATH; done
if [ ! -d /data/shop ]; then
  rm -rf /data/new
  initdb --no-sync --auth trust --username postgres --locale C --wal-segsize 1 /data/new >/dev/null
  echo "host all all all scram-sha-256" >>/data/new/pg_hba.conf
  pg_ctl -s -D /data/new -o "-k /data -h '' -c shared_buffers=2MB" -l /dev/null start
  psql -q -h /data -U postgres -c "ALTER USER postgres PASSWORD '$POSTGRES_PASSWORD'" -f /app/schema.sql
  pg_ctl -s -D /data/new stop
  if [ -n "$TLS" ]; then
    openssl req -x509 -newkey ed25519 -nodes -subj /CN=db -keyout /data/new/server.key -out /data/new/server.crt 2>/dev/null
    echo "ssl = on" >>/data/new/postgresql.conf
  fi
  sync
  mv /data/new /data/shop
fi
sync /data
rm -f /data/shop/postmaster.pid /data/.s.PGSQL.5432.lock
exec postgres -D /data/shop -k /data -h '*' -c shared_buffers=2MB -c idle_in_transaction_session_timeout=60s
