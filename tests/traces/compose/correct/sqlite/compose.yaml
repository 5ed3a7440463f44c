# Two processes in Python share a SQLite database in WAL mode, which they map into memory.
services:
  shop:
    command: python3 shop.py
    working_dir: /app
    volumes: [./app:/app, /data]
    restart: always
    healthcheck:
      test: curl --fail --max-time 5 http://localhost:8000/sold

  buyers:
    command: sh /common/buyers.sh
    volumes: [../common:/common]
    depends_on:
      shop: {condition: service_healthy}
    x-drawproof: {role: client}

  audit:
    command: sh /common/audit.sh
    volumes: [../common:/common]
    x-drawproof: {role: final}
