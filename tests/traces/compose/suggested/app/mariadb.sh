# shellcheck shell=sh
set -e
set -- --no-defaults --datadir=/data/shop --innodb-log-file-size=4M --innodb-buffer-pool-size=8M --key-buffer-size=64K \
  --aria-pagecache-buffer-size=1M
if [ ! -d /data/shop ]; then
  printf '%s;\n' "FLUSH PRIVILEGES" "CREATE DATABASE shop" "CREATE USER shop IDENTIFIED BY 'word'" "GRANT ALL ON shop.* TO shop" >/data/users
  mariadb-install-db "$@" --skip-test-db --extra-file=/data/users >/dev/null
fi
exec mariadbd "$@" --socket=/data/socket --skip-name-resolve --idle-transaction-timeout=20 --wait-timeout=100
