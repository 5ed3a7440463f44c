# MongoDB, whose folder $MONGODB names, and a shop in Python.
services:
  db:
    command: /opt/mongodb/bin/mongod --dbpath /data --bind_ip_all
    volumes: ["${MONGODB:?}:/opt/mongodb", /data]
    restart: always
    healthcheck:
      test: grep -q ':6989 .* 0A ' /proc/net/tcp  # port 27017 listens

  shop:
    command: /usr/bin/python3 shop.py
    working_dir: /app
    volumes: [./app:/app]
    restart: always
    depends_on:
      db: {condition: service_healthy}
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
