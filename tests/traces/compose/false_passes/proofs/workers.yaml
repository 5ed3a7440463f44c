# Laid over compose.yaml for the cases with workers.
x-worker: &worker
  working_dir: /app
  volumes: [./app:/app]
  environment: {CASE: "${CASE}", FIXED: "${FIXED:-}", N: 0}
  restart: always
  depends_on: {shop: {condition: service_healthy}}

services:
  worker-a: {<<: *worker, command: /usr/bin/python3 -B worker.py}
  worker-b: {<<: *worker, command: /usr/bin/python3 -B worker.py --late}
