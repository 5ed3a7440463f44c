#!/bin/sh
# Runs the database that STORE names. It lets nobody in without DB_PASSWORD.
set -e
if [ "$(id -u)" = 0 ]; then
  chown nobody /data
  exec setpriv --reuid nobody --regid nogroup --clear-groups sh "$0"
fi
case "$STORE" in
  postgres)
    for programs in /usr/lib/postgresql/*/bin; do :; done
    echo "$DB_PASSWORD" >/data/password
    "$programs/initdb" --no-sync --auth "$AUTH" --username shop --pwfile /data/password --locale C --wal-segsize 1 /data/shop >/dev/null
    echo "host all all all $AUTH" >>/data/shop/pg_hba.conf
    exec "$programs/postgres" -D /data/shop -k '' -h '*' -c shared_buffers=2MB
    ;;
  mariadb)
    set -- --no-defaults --datadir=/data/db --innodb-buffer-pool-size=16M --innodb-log-file-size=8M --skip-name-resolve
    mariadb-install-db "$@" --skip-test-db >/dev/null
    printf '%s;\n' "CREATE DATABASE shop" "CREATE USER shop IDENTIFIED BY '$DB_PASSWORD'" "GRANT ALL ON shop.* TO shop" >/data/users.sql
    exec mariadbd "$@" --socket=/data/socket --init-file=/data/users.sql
    ;;
  *) exec redis-server --dir /data --save "" --requirepass "$DB_PASSWORD" ;;
esac
