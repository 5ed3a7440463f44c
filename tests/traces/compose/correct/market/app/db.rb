require 'sequel'

DB = Sequel.postgres('postgres', host: 'db', user: 'market', sslmode: 'disable', test: false,
                                 max_connections: 6, pool_timeout: 5, connect_timeout: 4)

# libpq would wait for ever for a server that has lost its power.
module ReadTimeout
  def async_exec(sql)
    send_query(sql)
    return get_last_result if block(20)

    finish
    raise PG::ConnectionBad, 'no answer from the database'
  end
end
Sequel::Postgres::Adapter.prepend(ReadTimeout)

NOW = Sequel.function(:now)
def from_now(seconds) = Sequel.lit("now() + ? * interval '1 second'", seconds)
