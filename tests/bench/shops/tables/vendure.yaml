# The tables of Vendure, with or without its Stripe plugin, in place of the audit.
services:
  audit: !reset null
x-drawproof:
  tables: [stock_level, order, order_line, payment]
