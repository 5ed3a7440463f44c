# A shop as a team has it, with nothing for the test. docs/tutorials/test-your-images.md uses it.
services:
  shop:
    build: .
    ports: ["8000:8000"]
    restart: always
    environment:
      STRIPE_KEY: ${STRIPE_KEY:-sk_test_1}
      KEEP_THE_KEY: ${KEEP_THE_KEY:-no}
    depends_on: [redis]
  redis:
    image: redis:7
    command: --appendonly yes --appendfsync always
    volumes: [orders:/data]
volumes:
  orders:
