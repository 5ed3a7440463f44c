#!/bin/sh
set -e
if [ ! -d /data/mysql ]; then
  mariadb-install-db --no-defaults --datadir=/data --skip-test-db --extra-file=/app/users.sql \
    --innodb-log-file-size=8M --innodb-buffer-pool-size=16M >/dev/null
fi
# Without the time-out, a client that loses power would keep its locks for hours.
exec mariadbd --no-defaults --datadir=/data --socket=/data/socket --skip-name-resolve \
  --innodb-log-file-size=8M --innodb-buffer-pool-size=16M --transaction-isolation=READ-COMMITTED \
  --idle-transaction-timeout=10 --innodb-lock-wait-timeout=6
