#!/bin/bash
set -e
if [[ "$(id -u)" == 0 ]]; then
  find /data ! -user nobody -exec chown nobody {} +
  exec gosu nobody bash "$0"
fi
small=(--innodb-buffer-pool-size=16M --innodb-log-file-size=8M --innodb-log-buffer-size=2M
  --aria-pagecache-buffer-size=1M --key-buffer-size=64K)
if [[ ! -d /data/mysql ]]; then
  mariadb-install-db --no-defaults --datadir=/data --skip-test-db --extra-file=/app/etc/tables.sql "${small[@]}"
fi
# Without the time-out for idle transactions, a client that loses power would keep its locks for hours.
exec mariadbd --no-defaults --datadir=/data --socket=/data/socket --skip-name-resolve "${small[@]}" \
  --transaction-isolation=READ-COMMITTED --idle-transaction-timeout=10 --innodb-lock-wait-timeout=5
