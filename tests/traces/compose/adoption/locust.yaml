# The buyers of the box office are a script for Locust.
x-drawproof: {retries: requests}
services:
  buyers:
    command: >-
      locust --headless --only-summary --users 7 --spawn-rate 7 --run-time 25s --stop-timeout 120
      --locustfile /locustfile.py --host http://web
    volumes: [./locustfile.py:/locustfile.py]
