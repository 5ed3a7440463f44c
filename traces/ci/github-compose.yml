# Copy this to .github/workflows/drawproof.yml of a project with a compose.yaml, and list the Debian packages that its services need.
#
# Each push replays the traces in drawproof-regressions and searches for ten minutes. Findings appear as alerts under "Security",
# at the service or at the failed assertion.
name: drawproof
on: push
permissions:
  actions: read  # upload-sarif needs it in a private repository
  contents: read
  security-events: write
jobs:
  test:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 60
    env:
      RELEASE: https://example.org/drawproof/releases/latest/download  # where its archive and SHA256SUMS are
      DRAWPROOF: https://example.org/drawproof.git  # where you clone it from, if they cannot be fetched
    steps:
      - run: apt-get update && apt-get install -y ca-certificates curl git postgresql python3-psycopg2
      - uses: actions/checkout@v4
      - uses: actions/cache@v4
        with:
          path: ~/.cache/ccache
          key: drawproof-${{ github.run_id }}
          restore-keys: drawproof-
      - id: install
        run: |
          cd "$(mktemp -d)"
          if curl -fsSL --remote-name-all "$RELEASE/{drawproof-linux-x86_64.tar.gz,SHA256SUMS}" && test -s SHA256SUMS; then
            sha256sum --check --ignore-missing SHA256SUMS
            tar xzf drawproof-linux-x86_64.tar.gz -C /usr/local --strip-components 1
          else
            git clone --depth 1 "$DRAWPROOF" /opt/drawproof
            /opt/drawproof/traces/ci/install
          fi
      - run: drawproof test .
      - if: ${{ !cancelled() && steps.install.outcome == 'success' }}
        run: drawproof fuzz . --time 10m --sarif drawproof.sarif --annotations --summary "$GITHUB_STEP_SUMMARY"
      - if: always() && hashFiles('drawproof.sarif') != ''
        uses: github/codeql-action/upload-sarif@v4
        with:
          sarif_file: drawproof.sarif
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: findings
          path: findings
