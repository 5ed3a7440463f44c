#!/bin/bash
set -eu
[[ "$1" != php-fpm ]] || set -- "$@" --fpm-config /usr/local/etc/php-fpm.conf
exec "$@"
