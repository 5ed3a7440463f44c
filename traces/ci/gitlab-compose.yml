# Copy this into .gitlab-ci.yml of a project with a compose.yaml, and list the Debian packages that its services need.
#
# Each push replays the traces in drawproof-regressions and searches for ten minutes. Failures appear in the tests of the pipeline.
drawproof:
  image: debian:12
  timeout: 1h
  variables:
    DRAWPROOF: https://example.org/drawproof.git  # where you clone drawproof from
    CCACHE_DIR: $CI_PROJECT_DIR/.ccache
  cache:
    key: drawproof
    when: always
    paths: [.ccache]
  script:
    - apt-get update && apt-get install -y ca-certificates git postgresql python3-psycopg2
    - git clone --depth 1 "$DRAWPROOF" /opt/drawproof && /opt/drawproof/traces/ci/install
    - drawproof test . || failed=$?
    - drawproof fuzz . --time 10m --junit drawproof.xml
    - exit "${failed:-0}"
  artifacts:
    when: always
    paths: [findings]
    reports:
      junit: drawproof.xml
