# MySQL itself, whose own client keeps an idle connection. Since 8.0.23 the two agree on query attributes. ../run uses it.
x-drawproof:
  checks:
    no oversell: SELECT free FROM shop.stock WHERE free < 0

x-mysql: &mysql
  volumes: ["${MYSQL}:${MYSQL}", /data]
  environment: {PATH: "${MYSQL}/bin:/usr/bin:/bin"}

services:
  db:
    <<: *mysql
    command:
      - sh
      - -ec
      - |
        set -- --no-defaults --user=root --datadir=/data/shop --secure-file-priv=NULL --skip-name-resolve \
          --lc-messages-dir=${MYSQL}/share/mysql
        mysqld "$$@" --initialize-insecure
        printf '%s\n' 'CREATE USER shop;' 'GRANT ALL ON *.* TO shop;' >/data/users.sql
        exec mysqld "$$@" --socket=/data/socket --init-file=/data/users.sql

  shop:
    <<: *mysql
    command:
      - sh
      - -ec
      - |
        sql() { mysql --no-defaults --host=db --user=shop --ssl-mode=DISABLED --unbuffered; }
        until echo 'CREATE DATABASE shop' | sql; do sleep 1; done
        { echo 'CREATE TABLE shop.stock (free INT); INSERT INTO shop.stock VALUES (-1);'; sleep 86400; } | sql

  buyer:
    command: sleep 60
    x-drawproof: {role: client}
