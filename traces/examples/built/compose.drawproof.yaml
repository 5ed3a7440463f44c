# What `drawproof init` writes, filled in.
services:
  bank:
    x-drawproof: {builtin: bank}

  buyer:
    x-drawproof: {role: client}
    deploy: {replicas: 2}
    depends_on: {shop: {condition: service_started}}
    command:
      - sh
      - -c
      - curl -sSf -m 20 --retry 60 --retry-delay 1 --retry-all-errors -X POST http://shop:8000/orders/$$HOSTNAME

  check:
    x-drawproof: {role: final}
    command:
      - sh
      - -c
      - paid=$$(curl -sSf http://shop:8000/paid); echo "$$paid of 2 orders are paid"; [ "$$paid" = 2 ]
