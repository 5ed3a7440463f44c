#!/bin/bash
# Makes the database at the first start, runs /docker-entrypoint-initdb.d, and gives up root.
set -eu
[[ "${1#-}" == "$1" ]] || set -- postgres "$@"
if [[ "$1" == postgres && "$(id -u)" == 0 ]]; then
  chmod 700 "$PGDATA"
  find "$PGDATA" /var/run/postgresql ! -user postgres -exec chown postgres {} +
  exec gosu postgres "$0" "$@"
fi
if [[ "$1" == postgres && ! -s "$PGDATA/PG_VERSION" ]]; then
  initdb --username "$POSTGRES_USER" --pwfile <(cat "$POSTGRES_PASSWORD_FILE") --locale C
  echo "host all all all scram-sha-256" >>"$PGDATA/pg_hba.conf"
  echo "listen_addresses = '*'" >>"$PGDATA/postgresql.conf"
  pg_ctl --options "-c listen_addresses=''" --wait start
  for file in /docker-entrypoint-initdb.d/*.sql; do
    psql --set ON_ERROR_STOP=1 --username "$POSTGRES_USER" --dbname postgres --file "$file"
  done
  pg_ctl --mode fast --wait stop
fi
[[ "$1" != postgres ]] || rm -f "$PGDATA/postmaster.pid" /var/run/postgresql/.s.PGSQL.*.lock
exec "$@"
