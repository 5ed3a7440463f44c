# Small checkouts with the usual races, each wrong and fixed. ../../orders runs them.
# STORE: postgres, mariadb, redis or sqlite. CASE: a function of app/sql_checkouts.py or app/redis_checkouts.py. FIX: how it is fixed.
x-app: &app
  working_dir: /app
  volumes: [./app:/app, /data]
  environment:
    STORE: ${STORE:-postgres}
    CASE: ${CASE:-lost_update}
    FIX: ${FIX:-none}
    JOURNAL: ${JOURNAL:-delete}

services:
  db:
    <<: *app
    command: sh database.sh
    restart: always

  shop:
    <<: *app
    command: python3 shop.py
    restart: always
    depends_on: [db]
    healthcheck:
      test: curl --silent --fail http://127.0.0.1:8000/ready

  buyers:
    <<: *app
    command: sh -c 'for buyer in ann bob; do (sleep 1; curl --silent --max-time 90 --retry 9 --retry-all-errors -X POST http://shop:8000/buy/$$buyer) & sleep 1; done; wait'
    depends_on:
      shop: {condition: service_healthy}
    x-drawproof: {role: client}

  audit:
    <<: *app
    command: curl --silent --fail-with-body --retry 9 --retry-connrefused http://shop:8000/audit
    x-drawproof: {role: final}
