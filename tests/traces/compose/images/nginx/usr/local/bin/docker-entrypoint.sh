#!/bin/bash
# Puts variables into the templates of the configuration.
set -eu
for template in /etc/nginx/templates/*.template; do
  sed "s/[$]{UPSTREAM}/$UPSTREAM/" "$template" >"/etc/nginx/conf.d/$(basename "$template" .template)"
done
exec "$@"
