#!/bin/sh
set -e
for programs in /usr/lib/jvm/*/bin; do :; done  # the latest
if [ ! -d /data/sales ]; then
  "$programs/javac" -d /data/classes /app/Shop.java
  sync
  mkdir /data/sales
fi
sync /data
exec "$programs/java" -cp /data/classes Shop
