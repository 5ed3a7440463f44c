# The buyers of the box office are a script for k6.
x-drawproof: {retries: requests}
services:
  buyers:
    command: k6 run --quiet --no-usage-report /checkout.mjs
    volumes: [./checkout.mjs:/checkout.mjs, "${K6:?}:/usr/bin/k6"]
    environment: {BASE_URL: "http://web"}
