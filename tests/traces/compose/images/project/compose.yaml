# It has only the keys image, environment, volumes, secrets and depends_on.
services:
  postgres:
    image: postgres:1
    environment: {POSTGRES_USER: shop, POSTGRES_PASSWORD_FILE: /run/secrets/word}
    volumes: [orders:/var/lib/postgresql/data, ./tables.sql:/docker-entrypoint-initdb.d/tables.sql]
    secrets: [word]
  mariadb:
    image: mariadb:1
    environment: {MARIADB_DATABASE: shop, MARIADB_USER: shop, MARIADB_PASSWORD_FILE: /run/secrets/word}
    secrets: [word]
  redis:
    image: redis:1
  php:
    image: php:1
    volumes: [./index.php:/var/www/html/index.php, media:/var/www/html/media]
    secrets: [word]
    depends_on: [postgres, mariadb, redis]
  web:
    image: nginx:1
    environment: {UPSTREAM: "php:9000"}
    volumes: [./site.conf:/etc/nginx/templates/site.conf.template, media:/media]
    depends_on: [php]
volumes:
  orders:
  media:
secrets:
  word: {file: ./word.txt}
