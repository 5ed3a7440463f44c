#!/bin/sh
# Runs PostgreSQL. A new database gets its name only when it is whole.
set -e
for programs in /usr/lib/postgresql/*/bin; do :; done
if [ ! -d /data/shop ]; then
  rm -rf /data/new
  "$programs/initdb" --no-sync --auth trust --username shop --locale C --encoding UTF8 /data/new >/dev/null
  echo "host all all all trust" >>/data/new/pg_hba.conf
  sync
  mv /data/new /data/shop
fi
sync /data
exec "$programs/postgres" -D /data/shop -p 21301 -k '' -h '*' -c shared_buffers=32MB -c log_line_prefix=
