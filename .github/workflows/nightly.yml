# tests/nightly, each stage on a machine of its own. On Sundays also the weekly stages.
name: nightly
on:
  schedule:
    - cron: "0 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  stages:
    runs-on: ubuntu-latest
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v4
      - id: list
        run: |
          names="$(tests/nightly --list | awk -v day="$(date +%u)" '$1 == "nightly" || ($1 == "weekly" && day == 7) {print $2}')"
          echo "names=$(jq -cRn '["slow_nightly", inputs]' <<<"$names")" >>"$GITHUB_OUTPUT"
  stage:
    needs: stages
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --privileged  # for network namespaces and chroot
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        name: ${{ fromJSON(needs.stages.outputs.names) }}
    steps:
      - run: apt-get update && apt-get install -y bzip2 ca-certificates git procps && git config --global safe.directory '*'
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0  # earlier releases are built from their commits
      - uses: mamba-org/setup-micromamba@v2  # for other versions of Boost and etcd
        if: matrix.name == 'subjects' || matrix.name == 'programs' || matrix.name == 'search' || matrix.name == 'other_boost'
      - run: tests/nightly "$STAGE"
        env:
          STAGE: ${{ matrix.name }}
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: findings-${{ matrix.name }}
          path: |
            findings
            build/release/findings
            build/release/property_seeds
          if-no-files-found: ignore
