# Copy this into .gitlab-ci.yml of your project, and put the target of your trial (traces/trial) in place of TRIAL.
#
# Each push searches for ten minutes. Builds, findings and the corpus are kept between runs: what has failed once is known, and the search
# goes on. Failures appear in the tests of the pipeline.
drawproof:
  image: debian:12
  timeout: 1h
  variables:
    TRIAL: shop
    DRAWPROOF: https://example.org/drawproof.git  # where you clone drawproof from
    CCACHE_DIR: $CI_PROJECT_DIR/.ccache
    CMAKE_CXX_COMPILER_LAUNCHER: ccache
  cache:
    key: drawproof
    when: always
    paths: [.ccache, findings, campaign.db]
  script:
    - apt-get update && apt-get install -y ca-certificates ccache git
    - git clone --depth 1 "$DRAWPROOF" /opt/drawproof
    - (cd /opt/drawproof && tests/setup && cmake --preset release && cmake --build build/release --target trial guests &&
      cmake --install build/release --component simnet --prefix /opt/simnet)
    - cmake -B build -G Ninja -DCMAKE_PREFIX_PATH=/opt/simnet
    - cmake --build build --target "$TRIAL"
    - build/"$TRIAL" fuzz --time 10m --junit drawproof.xml
  artifacts:
    when: always
    paths: [findings, drawproof.xml]
    reports:
      junit: drawproof.xml
