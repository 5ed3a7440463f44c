# Copy this to .github/workflows/drawproof.yml of your project, and put the target of your trial (traces/trial) in place of TRIAL.
#
# Each push searches for ten minutes. Builds, findings and the corpus are kept between runs: what has failed once is known, and the search
# goes on. Findings appear as alerts under "Security" and beside the commit.
name: drawproof
on:
  push:
  schedule:
    - cron: "0 3 * * *"
permissions:
  actions: read  # upload-sarif needs it in a private repository
  contents: read
  security-events: write
env:
  TRIAL: shop
  DRAWPROOF: https://example.org/drawproof.git  # where you clone drawproof from
jobs:
  fuzz:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 60
    steps:
      - run: apt-get update && apt-get install -y ca-certificates ccache git
      - uses: actions/checkout@v4
      - uses: actions/cache/restore@v4
        with:
          path: |
            ~/.cache/ccache
            findings
            campaign.db
          key: drawproof-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: drawproof-
      - name: Build
        env:
          CMAKE_CXX_COMPILER_LAUNCHER: ccache
        run: |
          git clone --depth 1 "$DRAWPROOF" /opt/drawproof
          cd /opt/drawproof
          tests/setup
          cmake --preset release
          cmake --build build/release --target trial guests
          cmake --install build/release --component simnet --prefix /opt/simnet
          cd -
          cmake -B build -G Ninja -DCMAKE_PREFIX_PATH=/opt/simnet
          cmake --build build --target "$TRIAL"
      - name: Search
        run: >-
          build/"$TRIAL" fuzz --time 10m --junit drawproof.xml --sarif drawproof.sarif
          --annotations --summary "$GITHUB_STEP_SUMMARY"
      - uses: github/codeql-action/upload-sarif@v4
        if: always() && hashFiles('drawproof.sarif') != ''
        with:
          sarif_file: drawproof.sarif
          category: drawproof
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: findings
          path: |
            findings
            drawproof.xml
          if-no-files-found: ignore
      - uses: actions/cache/save@v4  # also when something was found
        if: always()
        with:
          path: |
            ~/.cache/ccache
            findings
            campaign.db
          key: drawproof-${{ github.run_id }}-${{ github.run_attempt }}
