#!/bin/sh
# Makes a database unless there is one, and runs PostgreSQL with the given options.
set -e
for programs in /usr/lib/postgresql/*/bin; do :; done  # the latest
if [ ! -d /data/postgres ]; then
  rm -rf /data/new
  "$programs/initdb" --no-sync --auth trust --username shop --locale C --wal-segsize 1 /data/new >/dev/null
  echo "host all all all trust" >>/data/new/pg_hba.conf
  sync
  mv /data/new /data/postgres
  sync /data
fi
[ -s /data/postgres/postmaster.pid ] || rm -f /data/postgres/postmaster.pid  # it would refuse to start with an empty one
exec "$programs/postgres" -D /data/postgres -k /dev/shm -h '*' -c log_line_prefix= "$@"
