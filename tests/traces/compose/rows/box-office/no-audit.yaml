# Leaves the bank as the only judge.
services:
  audit: !reset null
