# Laid over compose.yaml, it takes the place of the audit.
services:
  audit: !reset null
x-drawproof:
  tables: [stock, orders, seats, fares, vouchers, cart_items, order_items]
