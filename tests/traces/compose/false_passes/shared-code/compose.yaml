# The counter replaces its file and never syncs the folder, so a power loss can take a number that it has given out.
# The client mounts the same code, as the tutorial's services do.
x-drawproof: {duration: 20s, faults: [power_loss], accept: [no_write]}
services:
  counter:
    command: python3 -SB /app/counter.py
    volumes: [./app:/app]
  client:
    command: python3 -SB /app/client.py
    volumes: [./app:/app]
    depends_on: [counter]
    x-drawproof: {role: client}
