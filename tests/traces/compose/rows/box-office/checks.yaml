# Laid over ../../false_passes/box-office, these queries take the place of its audit.
services:
  audit: !reset null
x-drawproof:
  checks:
    every seat is free or sold: |
      SELECT free, capacity FROM events WHERE capacity - free <> (SELECT count(*) FROM tickets WHERE status = 'valid')
    no voucher is used too often: |
      SELECT code, count(*) FROM vouchers JOIN orders ON voucher = code GROUP BY code HAVING count(*) > max_uses
    each order is settled: |
      SELECT id, status FROM orders o WHERE (status <> 'expired') <> (intent IN (SELECT id FROM bank_charges))
        OR (status = 'paid')::int * quantity <> (SELECT count(*) FROM tickets WHERE order_id = o.id)
        OR (status = 'paid') <> (id IN (SELECT order_id FROM mails))
    a return is refunded once: |
      SELECT o.id, refunded FROM orders o JOIN bank_charges c ON c.id = intent WHERE status = 'paid'
        AND refunded <> total / quantity * (SELECT count(*) FROM tickets WHERE order_id = o.id AND status = 'returned')
