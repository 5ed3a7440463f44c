# The tables of the example shop, in place of its query.
x-drawproof:
  checks: !reset null
  tables: [concert, orders]
