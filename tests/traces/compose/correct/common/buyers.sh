#!/bin/sh
# Six buyers want three seats, in two queues. Each asks until the shop answers "sold" or "sold out".
set -e
queue() {
  for buyer; do
    sleep 3
    until curl --silent --fail --max-time 5 --retry 20 --retry-delay 1 --retry-all-errors --request POST \
      --output "/answer-$buyer" "http://shop:8000/buy/$buyer"; do :; done
    echo "$buyer: $(cat "/answer-$buyer")"
  done
}
queue ada bob cy &
queue dee eve fay
wait
[ "$(grep -lx sold /answer-* | wc -l)" = 3 ] || { echo "not three buyers have a seat" && exit 1; }
