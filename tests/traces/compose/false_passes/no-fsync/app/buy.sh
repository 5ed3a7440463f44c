#!/bin/sh
sleep 2
for order in 1 2; do
  until curl -sf -m 10 -X POST "http://shop/buy/$order"; do sleep 1; done
done
