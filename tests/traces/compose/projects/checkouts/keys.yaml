# As tables.yaml, for STORE=redis. A lock that a fault has left behind is no mistake.
services:
  audit: !reset null
x-drawproof:
  tables: ["SELECT key, field, value FROM redis_keys WHERE key <> 'lock'"]
