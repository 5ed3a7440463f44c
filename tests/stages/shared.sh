# shellcheck shell=bash
# shellcheck disable=SC2154  # tests/build.sh sets `build` and `jobs`
# What the stages of several tiers do.

# planted_bugs OPTION...: `drawproof bugs`, in as many parts as there are processors.
planted_bugs() {
  local shard code=0 pids=()
  for ((shard = 0; shard < jobs; ++shard)); do
    "$build/drawproof" bugs "$@" --shard "$shard/$jobs" >"$build/bugs-$shard.log" 2>"$build/bugs-$shard.err" &
    pids+=($!)
  done
  for shard in "${!pids[@]}"; do
    wait "${pids[shard]}" || { code=1 && tail -n 5 "$build/bugs-$shard.err"; }
    cat "$build/bugs-$shard.log"
  done
  return "$code"
}

needs_x86() {
  [[ "$(uname -m)" == x86_64 ]] || { echo "Guests need an x86-64 processor" && exit 77; }
}

# release_universes TRIAL SEEDS: the program that people install, as a guest.
release_universes() {
  needs_x86
  "$build/$1" run --seeds "$2" --findings "$build/findings" --hang-after 600
}

# scenarios SEEDS [NAME...]: all but the named ones hold with these seeds.
# shellcheck disable=SC2016  # the inner shell expands them
scenarios() {
  local name
  for name in $(basename -s .json properties/scenarios/*.json); do
    [[ " ${*:2} " == *" $name "* ]] || echo "$name"
  done | xargs -n 1 -P "$jobs" bash -c '
    log="$("$0" run --scenario "$2" --seeds "$1" --jobs 1 2>&1)" || { echo "$log" && exit 1; }
    echo "$2 holds"' "$build/drawproof" "$1"
}

# upgrade COMMIT OPTION...: universes in which the program of that release is replaced by this one.
upgrade() {
  local earlier
  needs_x86
  earlier="$(tests/e2e/release/earlier "$build" "$1")"
  DRAWPROOF_EARLIER="$earlier" "$build/release" "${@:2}"
}
