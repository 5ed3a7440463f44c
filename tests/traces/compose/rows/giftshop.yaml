# The tables of ../correct/giftshop, in place of its audit.
services:
  audit: !reset null
x-drawproof:
  tables:
    - products
    - orders
    - shipments
    - SELECT amount, rma FROM refunds
