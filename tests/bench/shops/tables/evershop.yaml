# The tables of EverShop, in place of the audit.
services:
  audit: !reset null
x-drawproof:
  tables: [product_inventory, order, order_item]
