#!/bin/sh
# Runs the server that STORE names on a copy of the files that ../servers.py has made.
set -e
if [ "$(id -u)" = 0 ]; then
  cp -r /empty /data/files
  chown -R nobody /data
  exec setpriv --reuid nobody --regid nogroup --clear-groups sh "$0"
fi
[ -d /data/files ] || cp -r /empty /data/files
chmod 700 /data/files
if [ "$STORE" = mariadb ]; then
  exec mariadbd --defaults-file=/data/files/my.cnf --datadir=/data/files --socket=/data/socket
fi
for programs in /usr/lib/postgresql/*/bin; do :; done
exec "$programs/postgres" -D /data/files -k '' -h '*'
