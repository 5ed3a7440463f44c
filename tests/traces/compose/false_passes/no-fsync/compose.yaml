# The shop confirms an order that it has not synced. The power loss that shows this is hidden in a run in which another
# fault makes the shop answer 503.
services:
  bank:
    x-drawproof: {builtin: bank}
  shop:
    command: python3 -S /app/shop.py
    restart: always
    volumes: [./app:/app, data:/data]
    depends_on: [bank]
  buyer:
    command: sh /app/buy.sh
    volumes: [./app:/app]
    depends_on: [shop]
    x-drawproof: {role: client}
  audit:
    command: sh -c 'for order in 1 2; do grep -qx $$order /data/orders || { echo order $$order is lost; exit 1; }; done'
    volumes: [data:/data]
    x-drawproof: {role: final}

volumes:
  data: {}

x-drawproof:
  repeat_posts: false
