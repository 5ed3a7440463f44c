# The HTTP server of the JDK, with a file for each sale. The first start compiles it.
services:
  shop:
    command: sh /app/shop.sh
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
