# Sells three seats. A buyer who asks again gets the same answer. An exception gives a 500.
require 'redis'

BUY = "if redis.call('SCARD', KEYS[1]) < 3 then redis.call('SADD', KEYS[1], ARGV[1]) end
       return redis.call('SISMEMBER', KEYS[1], ARGV[1])".freeze

run(lambda do |request|
  store = Thread.current[:store] ||= Redis.new(host: 'store')
  path = request['PATH_INFO']
  next [200, {}, [store.scard('seats').to_s]] if path == '/sold'

  [200, {}, [store.eval(BUY, ['seats'], [path]) == 1 ? 'sold' : 'sold out']]
end)
