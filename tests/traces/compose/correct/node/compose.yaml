# Node.js with its client for Redis.
services:
  store:
    command: sh /common/redis.sh
    working_dir: /data
    volumes: [../common:/common, /data]
    restart: always
    healthcheck:
      test: redis-cli ping | grep PONG

  shop:
    command: node shop.js
    environment: {NODE_PATH: /usr/share/nodejs}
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
