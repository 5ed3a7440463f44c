# etcd, which is written in Go, and a shop in Python.
services:
  store:
    command: >-
      etcd --data-dir /data/etcd --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://store:2379
      --logger zap --log-level error
    volumes: [/data]
    restart: always
    healthcheck:
      test: curl --fail --max-time 5 http://localhost:2379/health

  shop:
    command: python3 shop.py
    working_dir: /app
    volumes: [./app:/app]
    restart: always
    depends_on:
      store: {condition: service_healthy}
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
