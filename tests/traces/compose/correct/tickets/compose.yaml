# A shop with four seats, Redis, a worker and the bank. It is correct, unless BUG names some of the mistakes in app/, with commas between.
x-python: &python
  working_dir: /app
  volumes: [./app:/app]
  environment:
    BUG: ${BUG:-none}
    TRIES: ${TRIES:-1000}

services:
  store:
    # A power loss may tear the last command of the log, which nobody was told of. Redis then refuses to start.
    command:
      - sh
      - -c
      - |
        log=/data/appendonlydir/appendonly.aof.manifest
        [ ! -e $$log ] || echo y | redis-check-aof --fix $$log >/dev/null
        exec redis-server --dir /data --save "" --appendonly yes --appendfsync ${FSYNC:-always} --protected-mode no --hz 1 --loglevel warning
    restart: always
    volumes: [store:/data]

  bank:
    command: --events http://shop:8000/hook
    x-drawproof: {builtin: bank}

  shop:
    <<: *python
    command: python3 -S shop.py
    restart: always
    deploy: {replicas: 2}
    depends_on: [store, bank]

  worker:
    <<: *python
    command: python3 -S worker.py
    restart: always
    depends_on: [store, bank]

  buyers:
    <<: *python
    command: python3 -S buyers.py
    depends_on: [shop]
    x-drawproof: {role: client}

  audit:
    <<: *python
    command: python3 -S audit.py
    x-drawproof: {role: final}

volumes:
  store:
