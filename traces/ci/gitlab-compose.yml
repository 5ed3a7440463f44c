# Copy this into .gitlab-ci.yml of a project with a compose.yaml, and list the Debian packages that its services need.
#
# Each push replays the traces in drawproof-regressions and searches for ten minutes. Failures appear in the tests of the pipeline.
drawproof:
  image: debian:12
  timeout: 1h
  variables:
    RELEASE: https://example.org/drawproof/releases/latest/download  # where its archive and SHA256SUMS are
    DRAWPROOF: https://example.org/drawproof.git  # where you clone it from, if they cannot be fetched
    CCACHE_DIR: $CI_PROJECT_DIR/.ccache
  cache:
    key: drawproof
    when: always
    paths: [.ccache]
  script:
    - apt-get update && apt-get install -y ca-certificates curl git postgresql python3-psycopg2
    - |
      cd "$(mktemp -d)"
      if curl -fsSL --remote-name-all "$RELEASE/{drawproof-linux-x86_64.tar.gz,SHA256SUMS}" && test -s SHA256SUMS; then
        sha256sum --check --ignore-missing SHA256SUMS
        tar xzf drawproof-linux-x86_64.tar.gz -C /usr/local --strip-components 1
      else
        git clone --depth 1 "$DRAWPROOF" /opt/drawproof
        /opt/drawproof/traces/ci/install
      fi
      cd "$CI_PROJECT_DIR"
    - drawproof test . || failed=$?
    - drawproof fuzz . --time 10m --junit drawproof.xml
    - exit "${failed:-0}"
  artifacts:
    when: always
    paths: [findings]
    reports:
      junit: drawproof.xml
