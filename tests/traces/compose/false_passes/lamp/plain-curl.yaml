# The buyers do not retry.
services:
  buyer:
    command: [sh, -c, 'sleep 2; curl -sS ${FAIL:-} -X POST shop:8000/orders/$$HOSTNAME']
