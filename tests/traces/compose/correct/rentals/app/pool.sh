#!/bin/sh
# Runs PgBouncer, which lends a connection for one transaction at a time.
set -e
address=$(getent ahostsv4 db | head -n 1 | cut -d ' ' -f 1)
cat >/scratch/pool.ini <<END
[databases]
rentals = host=$address dbname=postgres user=rentals
[pgbouncer]
listen_addr = 0.0.0.0
unix_socket_dir =
auth_type = any
pool_mode = transaction
default_pool_size = 8
server_connect_timeout = 3
server_login_retry = 1
query_wait_timeout = 10
query_timeout = 25
log_connections = 0
log_disconnections = 0
log_stats = 0
END
exec /usr/sbin/pgbouncer /scratch/pool.ini
