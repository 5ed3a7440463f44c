# The tables of ../correct/studio, in place of its audit. Its orders also count tries and revisions.
services:
  audit: !reset null
x-drawproof:
  tables:
    - products
    - wallets
    - SELECT customer, product, amount, status FROM orders
