# As checks.yaml, without any query.
services:
  audit: !reset null
x-drawproof:
  tables: [events, vouchers, customers, orders, tickets, refunds, mails]
