# A caller makes one call, which a fault of the plan strikes. Each machine tells the judge what it
# sees, and the judge fails with the names of the witnesses (witnesses.py) that this breaks.
#
# COMPOSE_PROFILES=own     the callee is callee.py, with two replicas
# COMPOSE_PROFILES=bank    with CALLEE=bank: it is the built-in bank; with TLS=yes, on port 443
# COMPOSE_PROFILES=events  with CALLEE=sender and ORDERS=3: a bank sends its events to callee.py
# COMPOSE_PROFILES=sqlite  two processes of one machine share a database
x-program: &program
  working_dir: /app
  volumes: [.:/app]
  environment:
    CALLEE: ${CALLEE:-callee-1}
    TLS: ${TLS:-no}
    ORDERS: ${ORDERS:-1}
    LIMIT: ${LIMIT:-3}  # seconds after which the caller closes its connection
    ABANDONED: ${ABANDONED:-served}  # or `dropped`: a request whose sender has closed
    WITNESS: ${WITNESS:-}  # default: all

services:
  judge:
    <<: *program
    command: /usr/bin/python3 -SB judge.py
    x-drawproof: {role: client}
  caller:
    <<: *program
    command: /usr/bin/python3 -SB caller.py
    profiles: [own, bank, events]
  callee:
    <<: *program
    command: /usr/bin/python3 -SB callee.py
    scale: 2
    profiles: [own, events]
  bank:
    x-drawproof: {builtin: bank}
    profiles: [bank]
  sender:
    command: --events http://callee-1:12111/events
    x-drawproof: {builtin: bank}
    profiles: [events]
  sellers:
    <<: *program
    command: /usr/bin/python3 -SB sellers.py
    profiles: [sqlite]

x-drawproof:
  duration: 80s
  accept: [no_write, no_fault]
