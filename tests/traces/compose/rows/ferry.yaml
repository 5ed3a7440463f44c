# The tables of ../correct/ferry, in place of its audit.
services:
  audit: !reset null
x-drawproof:
  tables:
    - crossings
    - SELECT email, crossing, seats, amount, status FROM bookings
    - tickets
