#!/bin/bash
# Sets MariaDB up as its official image does: it looks at its cgroup, and drops its privileges through gosu.
set -e
if [[ "$(id -u)" == 0 ]]; then
  cgroup="$(</proc/self/cgroup)"
  pressure="/sys/fs/cgroup/${cgroup:3}/memory.pressure"
  [[ ! -w "$pressure" ]] || chown nobody "$pressure"
  find /data ! -user nobody -exec chown nobody {} +
  exec gosu nobody bash "$0"
fi
if [[ ! -d /data/mysql ]]; then
  mariadb-install-db --no-defaults --datadir=/data --skip-test-db --extra-file=/app/tables.sql
fi
# Without the time-out, a client that loses power would keep its lock for hours.
exec mariadbd --no-defaults --datadir=/data --socket=/data/socket --skip-name-resolve --idle-transaction-timeout=10
