# To be sourced in the root of the checkout, after tests/build.sh:
# runs the stages of tests/check, tests/all and tests/nightly.
#
# A stage is a command. It passes with exit code 0, is skipped with 77 when this machine cannot run it, and
# fails otherwise. The last line of a tier is "N passed, M failed, K skipped", and counts unit tests and stages.
#
# Each stage and each tier prints its processor time. Budgets are printed beside it and fail nothing, because machines
# differ in speed by a factor of two.

tier="tests/${0##*/}"
stops_at_failure=1
tier_budget=   # in words; a tier sets it
stage_budget=  # likewise, before a stage that has one
mkdir -p "$build"
results="$(mktemp "$PWD/$build/results.XXXXXX")"  # a line each: passed, failed or skipped, and the name
declare -A aside=()  # by name, the processes of the stages that run beside the others

descendants() {  # PID: its children and theirs, without this very shell
  local child
  for child in $(pgrep -P "$1"); do
    if ((child != BASHPID)); then
      echo "$child"
      descendants "$child"
    fi
  done
}

# Ends what hangs, and names it: whoever called has no more patience than that. Ends with the
# script, however that ends, for it holds the output open.
watch() {  # SECONDS
  set +e
  local pid others=()
  until ((SECONDS > $1)); do
    sleep 1 </dev/null >/dev/null 2>&1
    kill -0 $$ 2>/dev/null || exit
  done
  echo
  echo "$tier: stopped after $1 s; what runs:"
  for pid in $(descendants $$); do
    ((pid == BASHPID)) || others+=("$pid")
  done
  ps -o pid,ppid,etimes,stat,args --forest -p "$(IFS=, && echo "${others[*]}")" | cut -c 1-200
  kill $$ "${others[@]}" 2>/dev/null
  sleep 10
  kill -KILL "${others[@]}" 2>/dev/null
}

# processor_s PID: of this process and of the descendants that have ended.
processor_s() {
  sed 's/.*) //' "/proc/$1/stat" | awk -v per_s="$(getconf CLK_TCK)" '{printf "%.0f", ($12 + $13 + $14 + $15) / per_s}'
}

is_running() {  # NAME
  [[ "$(ps -o ppid= -p "${aside[$1]}")" -eq $$ ]]
}

how_many() { grep -c "^$1 " "$results" || true; }

on_exit() {
  local code=$? name
  [[ -z "${watcher:-}" ]] || kill "$watcher" 2>/dev/null || true
  for name in "${!aside[@]}"; do
    if is_running "$name"; then
      kill $(descendants "${aside[$name]}") "${aside[$name]}" 2>/dev/null || true
    fi
    echo "What ran beside has come as far as $build/$name.log says."
  done
  ((code == 0 || $(how_many failed) > 0)) || echo "failed $tier itself (exit code $code)" >>"$results"
  echo
  grep -v '^passed ' "$results" | sed 's/ /: /' || true
  echo "$tier: $(processor_s $$) s of processor time in $SECONDS s${tier_budget:+; budget: $tier_budget}"
  echo "$(how_many passed) passed, $(how_many failed) failed, $(how_many skipped) skipped"
  code=$(($(how_many failed) > 0))
  rm -f "$results"
  exit "$code"
}
trap on_exit EXIT
trap 'exit 143' TERM  # after the command in the foreground

stop_after() {  # SECONDS of wall time
  watch "$1" &
  watcher=$!
}

# stage NAME COMMAND...: sets `outcome` to passed, skipped or failed, and `spent_s` to its processor time.
stage() {
  local begin=$SECONDS code name spent_file="$results.$BASHPID"
  echo
  echo "==== $1"
  set +e  # not `||`, which would let the stage go on after an error
  (  # a process of its own, whose times do not include the stages that end beside it
    self=$BASHPID
    (set -e && "${@:2}")
    code=$?
    processor_s "$self" >"$spent_file"
    exit "$code"
  )
  code=$?
  spent_s="$(cat "$spent_file")"
  rm -f "$spent_file"
  set -e
  case "$code" in
    0) outcome=passed ;;
    77) outcome=skipped ;;
    *) outcome=failed ;;
  esac
  echo "$outcome $1" >>"$results"
  echo "---- $1: $outcome, $spent_s s of processor time in $((SECONDS - begin)) s${stage_budget:+; budget: $stage_budget}"
  if [[ "$outcome" == failed ]] && ((stops_at_failure)); then
    exit "$code"
  fi
  for name in "${!aside[@]}"; do
    is_running "$name" || finish_aside "$name"
  done
}

# start_aside NAME: runs the function of this name beside the stages that follow, with the lowest priority.
# Real servers and browsers mostly wait, and neither a compiler nor a simulation minds waiting for a processor.
start_aside() {
  (
    renice -n 19 -p "$BASHPID" >/dev/null
    aside=()
    "$1"
  ) >"$build/$1.log" 2>&1 &
  aside[$1]=$!
}

# finish_aside NAME: waits for it, and prints what it has printed.
finish_aside() {
  local code=0
  [[ -n "${aside[$1]:-}" ]] || return 0
  wait "${aside[$1]}" || code=$?
  unset "aside[$1]"
  cat "$build/$1.log"
  return "$code"
}

# run_ctest FOLDER OPTION...: each test counts. Only those that do not pass are printed.
run_ctest() {
  local log="$1/ctest.log" code=0
  ctest --test-dir "$1" --parallel "$jobs" --output-on-failure --no-tests=error "${@:2}" >"$log" || code=$?
  grep -vE '^ +Start +[0-9]+: | Passed +[0-9.]+ sec$' "$log" || true
  sed -nE 's/^.* Test +#[0-9]+: (.*[^.]) \.* +Passed .*/passed \1/p
    s/^.* Test +#[0-9]+: (.*[^.]) \.*\*\*\*Skipped .*/skipped \1/p
    s/^.* Test +#[0-9]+: (.*[^.]) \.*\*\*\*(Failed|Timeout|Exception|Not Run).*/failed \1/p' "$log" >>"$results"
  return "$code"
}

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
