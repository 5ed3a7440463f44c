# A lottery with three replicas of its ledger, one container for each server:
#
#   drawproof cluster new lottery --host HOST --apps 2   then give each server its container's name
#   system/serve/cluster/certificates lottery              as the address: "address": "ledger-1:7100"
#   drawproof cluster keys lottery
#   docker compose --project-directory lottery -f system/serve/cluster/compose.yaml up
#
# The image is that of traces/cluster/Containerfile. Each container sees its own keys and its own data only.
x-server: &server
  image: drawproof
  restart: on-failure
  stop_grace_period: 20s

services:
  ledger-1:
    <<: *server
    command: serve --deployment /lottery/deployment.json --site ledger-1 --data /data/ledger-1
    volumes: ["./machines/ledger-1:/lottery:ro", "ledger-1:/data"]
  ledger-2:
    <<: *server
    command: serve --deployment /lottery/deployment.json --site ledger-2 --data /data/ledger-2
    volumes: ["./machines/ledger-2:/lottery:ro", "ledger-2:/data"]
  ledger-3:
    <<: *server
    command: serve --deployment /lottery/deployment.json --site ledger-3 --data /data/ledger-3
    volumes: ["./machines/ledger-3:/lottery:ro", "ledger-3:/data"]
  bank:
    <<: *server
    command: serve --deployment /lottery/deployment.json --site bank --data /data/bank
    volumes: ["./machines/bank:/lottery:ro", "bank:/data"]
  beacon:
    <<: *server
    command: serve --deployment /lottery/deployment.json --site beacon --data /data/beacon
    volumes: ["./machines/beacon:/lottery:ro", "beacon:/data"]
  auditor:
    <<: *server
    command: serve --deployment /lottery/deployment.json --site auditor --data /data/auditor
    volumes: ["./machines/auditor:/lottery:ro", "auditor:/data"]
  backoffice:
    <<: *server
    command: serve --deployment /lottery/deployment.json --site backoffice --data /data/backoffice
    volumes: ["./machines/backoffice:/lottery:ro", "backoffice:/data"]
  controller-1:
    <<: *server
    command: serve --deployment /lottery/deployment.json --site controller-1 --data /data/controller-1
    volumes: ["./machines/controller-1:/lottery:ro", "controller-1:/data"]
  controller-2:
    <<: *server
    command: serve --deployment /lottery/deployment.json --site controller-2 --data /data/controller-2
    volumes: ["./machines/controller-2:/lottery:ro", "controller-2:/data"]
  app-1:
    <<: *server
    command: serve --deployment /lottery/deployment.json --site app-1 --data /data/app-1
    volumes: ["./machines/app-1:/lottery:ro", "app-1:/data"]
  app-2:
    <<: *server
    command: serve --deployment /lottery/deployment.json --site app-2 --data /data/app-2
    volumes: ["./machines/app-2:/lottery:ro", "app-2:/data"]
  edge-1:
    <<: *server
    # Put site.pem and site.key, the certificate that browsers see, into machines/edge-1.
    command: serve --deployment /lottery/deployment.json --site edge-1 --data /data/edge-1 --listen 0.0.0.0:443 --certificate /lottery/site.pem --key /lottery/site.key
    volumes: ["./machines/edge-1:/lottery:ro", "edge-1:/data"]
    ports: ["443:443"]

volumes:
  ledger-1:
  ledger-2:
  ledger-3:
  bank:
  beacon:
  auditor:
  backoffice:
  controller-1:
  controller-2:
  app-1:
  app-2:
  edge-1:
