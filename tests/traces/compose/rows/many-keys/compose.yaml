# A stock that is oversold, beside more cached pages than a query may read.
services:
  redis:
    command: redis-server --save '' --enable-debug-command yes --protected-mode no
    healthcheck: {test: redis-cli ping}
  seed:
    command: redis-cli -h redis debug populate 25000 page
    depends_on: {redis: {condition: service_healthy}}
  buyer:
    command: redis-cli -h redis decr stock
    depends_on: {seed: {condition: service_completed_successfully}}
    x-drawproof: {role: client}
x-drawproof:
  checks:
    no stock is negative: SELECT value FROM redis_keys WHERE key = 'stock' AND value < 0
