# A correct shop with one lamp and two buyers. CASE plants a bug; shop.py lists the cases.
services:
  shop:
    command: /usr/bin/python3 -B /app/shop.py
    environment: {CASE: "${CASE:-}", LAMPS: "${LAMPS:-1}"}
    restart: ${RESTART:-always}
    volumes: [./app:/app, data:/data]
  buyer:
    command: [sh, -c, 'curl -s -m 20 --retry 60 --retry-delay 1 --retry-all-errors -X POST shop:8000/${ROUTE:-orders}/$$HOSTNAME']
    deploy: {replicas: 2}
    depends_on: [shop]
    x-drawproof: {role: client}
volumes:
  data:
x-drawproof:
  checks:
    nothing is oversold: SELECT stock FROM lamps WHERE stock < 0
