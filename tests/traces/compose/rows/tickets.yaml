# The tables of ../correct/tickets, in place of its audit.
services:
  audit: !reset null
x-drawproof:
  tables:
    - SELECT key, field, value FROM redis_keys WHERE key = 'taken' OR field = 'state'
    - SELECT value FROM redis_keys WHERE key = 'tickets'
