# PHP-FPM behind nginx, on MariaDB.
services:
  db:
    command: bash /app/database.sh
    volumes: [./app:/app, /data]
    restart: always
    healthcheck:
      test: mariadb --no-defaults --host 127.0.0.1 --user shop --password=word --execute 'SELECT 1'

  php:
    command: sh -c 'exec /usr/sbin/php-fpm[0-9]* --fpm-config /app/fpm.conf -d extension=mysqlnd -d extension=mysqli'
    volumes: [./app:/app]
    restart: always
    stop_signal: SIGQUIT
    depends_on:
      db: {condition: service_healthy}
    healthcheck:
      test: grep -q ':2328 .* 0A ' /proc/net/tcp /proc/net/tcp6  # port 9000 listens

  shop:
    command: nginx -e stderr -c /app/nginx.conf
    stop_signal: SIGQUIT
    working_dir: /app
    volumes: [./app:/app]
    restart: always
    depends_on:
      php: {condition: service_healthy}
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
