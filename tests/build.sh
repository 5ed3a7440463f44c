# To be sourced in the root of the checkout: the one build that the demo and all tiers of tests share.
#
# JOBS: how many compilations or runs at a time. Default: one for each processor, as far as the memory allows.

build=build/release  # the folder of the preset "release"

default_jobs() {
  local per_compilation_kb=3000000 fitting
  fitting=$(($(awk '$1 == "MemTotal:" {print $2}' /proc/meminfo) / per_compilation_kb))
  echo $((fitting < 1 ? 1 : fitting < $(nproc) ? fitting : $(nproc)))
}
jobs="${JOBS:-$(default_jobs)}"
export JOBS="$jobs" CMAKE_BUILD_PARALLEL_LEVEL="$jobs"

# usage_if_asked ARGUMENT...: prints the comment at the head of the script, and ends it.
usage_if_asked() {
  [[ "${1:-}" == --help || "${1:-}" == -h ]] || return 0
  sed -n '1d; /^#/!q; s/^# \?//p' "tests/${0##*/}"
  exit
}

configure() { cmake --preset release -Wno-dev >/dev/null; }

stage_names() { awk '!/^#/ {print $2}' tests/stages/table.txt; }

ctest_options=(--parallel "$jobs" --output-on-failure --no-tests=error)

# run_tests OPTION...: CTest. Prints the stages and the tests that do not pass, and then "N passed, M failed, K skipped".
run_tests() {
  local log="$build/ctest.log" code=0
  ctest --test-dir "$build" -C Stages "${ctest_options[@]}" "$@" | tee "$log" |
    sed -uE '/^ +Start +[0-9]+: /d; /: stage[.]/!{/ Passed +[0-9.]+ sec$/d}; s/ [.][.][.]+/ /' ||
    code=1
  awk '!/^ *[0-9]+\/[0-9]+ +Test +#/ {next} / Passed +[0-9.]+ sec$/ {++p; next} /[*][*][*]Skipped/ {++s; next} {++f}
    END {print p + 0 " passed, " f + 0 " failed, " s + 0 " skipped"}' "$log"
  return "$code"
}

# build_targets TARGET...: in CI a warning is an error. Elsewhere it is not: a newer compiler may know new ones.
build_targets() {
  local log="$build/build-$1.log"
  configure
  cmake --build "$build" --target "$@" 2>&1 | tee "$log"
  if [[ -n "${CI:-}" ]] && grep -n -B 8 -A 8 'warning:' "$log"; then
    echo "The compiler warned (above); in CI that is an error"
    return 1
  fi
}
