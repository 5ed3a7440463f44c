# For each tag of a version: the archive, the .deb and their checksums, as a release.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  package:
    runs-on: ubuntu-latest
    container: debian:12  # a later one would need a later glibc
    timeout-minutes: 60
    steps:
      - run: apt-get update && apt-get install -y ca-certificates git && git config --global safe.directory '*'
      - uses: actions/checkout@v4
      - run: traces/ci/package release
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: release
  publish:
    needs: package
    runs-on: ubuntu-22.04  # it has glibc 2.35
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: release
          path: release
      - name: Try the archive
        run: |
          (cd release && sha256sum --check SHA256SUMS)
          tar xzf release/drawproof-linux-x86_64.tar.gz
          drawproof/bin/drawproof run
      - run: gh release create "$GITHUB_REF_NAME" release/* --repo "$GITHUB_REPOSITORY" --verify-tag --notes "See CHANGELOG.md."
        env:
          GH_TOKEN: ${{ github.token }}
