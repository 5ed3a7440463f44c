x-server: &server
  volumes: [.:/app]
  environment: {REPAIRED: "${REPAIRED:-no}"}
  healthcheck: {test: curl -sf localhost:8000/health}
services:
  warehouse: {<<: *server, command: /usr/bin/python3 -B /app/shop.py warehouse}
  shop: {<<: *server, command: /usr/bin/python3 -B /app/shop.py shop, depends_on: {warehouse: {condition: service_healthy}}}
  buyer:
    command: curl -sSf -X POST http://shop:8000/orders/1
    depends_on: {shop: {condition: service_healthy}}
    x-drawproof: {role: client}
x-drawproof: {retries: requests, faults: [reset]}
