# shellcheck shell=sh
set -e
for folder in /usr/lib/postgresql/*/bin; do PATH=$folder:$PATH; done
export PGDATA=/data/shop
if [ ! -d $PGDATA ]; then
  initdb --no-sync --auth trust --username shop --locale C --wal-segsize 1 >/dev/null
  echo "host all all all trust" >>$PGDATA/pg_hba.conf
fi
rm -f $PGDATA/postmaster.pid
exec postgres -k '' -h '*' -c shared_buffers=2MB -c max_connections=30 -c autovacuum=off -c idle_in_transaction_session_timeout=20s -c idle_session_timeout=100s
