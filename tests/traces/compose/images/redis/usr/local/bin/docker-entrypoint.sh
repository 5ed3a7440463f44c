#!/bin/bash
# Gives up root.
set -eu
[[ "${1#-}" == "$1" ]] || set -- redis-server "$@"
if [[ "$1" == redis-server && "$(id -u)" == 0 ]]; then
  find . ! -user redis -exec chown redis {} +
  exec gosu redis "$@" --protected-mode no
fi
exec "$@"
