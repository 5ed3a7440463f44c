#!/bin/bash
# Makes the database and its user at the first start, and gives up root.
set -eu
if [[ "$(id -u)" == 0 ]]; then
  find /var/lib/mysql ! -user mysql -exec chown mysql: {} +
  exec gosu mysql "$0" "$@"
fi
if [[ ! -d /var/lib/mysql/mysql ]]; then
  mariadb-install-db --no-defaults --datadir=/var/lib/mysql --skip-test-db --auth-root-authentication-method=normal
  "$@" --no-defaults --skip-networking &
  until mariadb --user root --execute 'SELECT 1' &>/dev/null; do sleep 1; done
  mariadb --user root <<SQL
CREATE DATABASE $MARIADB_DATABASE;
GRANT ALL ON $MARIADB_DATABASE.* TO '$MARIADB_USER'@'%' IDENTIFIED BY '$(<"$MARIADB_PASSWORD_FILE")';
SQL
  kill "$!"
  wait
fi
exec "$@" --no-defaults --skip-name-resolve
