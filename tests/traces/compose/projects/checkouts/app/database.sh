#!/bin/sh
# Runs the database that STORE names, at its default isolation level.
set -e
if [ "$(id -u)" = 0 ]; then
  chown nobody /data
  exec setpriv --reuid nobody --regid nogroup --clear-groups sh "$0"
fi
case "$STORE" in
  postgres)
    for programs in /usr/lib/postgresql/*/bin; do :; done
    if [ ! -d /data/shop ]; then
      "$programs/initdb" --no-sync --auth trust --username shop --locale C --wal-segsize 1 /data/shop >/dev/null
      echo "host all all all trust" >>/data/shop/pg_hba.conf
    fi
    exec "$programs/postgres" -D /data/shop -k '' -h '*' -c shared_buffers=2MB
    ;;
  mariadb)
    set -- --no-defaults --datadir=/data --innodb-buffer-pool-size=16M --innodb-log-file-size=8M \
      --innodb-log-buffer-size=2M --aria-pagecache-buffer-size=1M --key-buffer-size=64K
    if [ ! -d /data/shop ]; then
      # Files that have never had a clean shutdown may not survive two power losses.
      mariadbd "$@" --bootstrap </dev/null
      mkdir /data/mysql /data/shop
    fi
    exec mariadbd "$@" --socket=/data/socket --skip-name-resolve --skip-grant-tables
    ;;
  redis) exec redis-server --dir /data --save "" --appendonly yes --appendfsync always --protected-mode no ;;
  *) exec sleep 86400 ;;
esac
