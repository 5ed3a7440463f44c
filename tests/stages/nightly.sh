# shellcheck shell=bash
# shellcheck disable=SC2154  # `run` sets `build`, `jobs` and `is_large`
# The nightly and weekly stages of table.txt. Each is the function of its name.

size() {  # USUAL LARGE
  if ((is_large)); then echo "$2"; else echo "$1"; fi
}
fresh_seeds() { echo "$SEED..$((SEED + $(size "$@") - 1))"; }  # USUAL LARGE: how many

digests() { DRAWPROOF_SEEDS=301..375 tests/determinism "$build/drawproof" "$build/digests"; }  # `sweeps` has the first 300
generated() { env -C "$build" ./tests_properties --gtest_filter='GeneratedUniverse.*'; }

# sweep SCENARIO SEEDS OPTION...: it must reach its share of the rare situations in properties/probes.json.
sweep() { "$build/drawproof" run --scenario "$1" --seeds "1..$2" --quota properties/probes.json "${@:3}"; }

sweeps() {
  sweep quick 300 --repeat-check
  sweep mixed 100
  sweep elections 40
  sweep weak_bank 40
  "$build/drawproof" run --scenario calm --seeds 1..60
}

feature_sweeps() {
  local name with_40_seeds=(checkout hard_provider second_day new_provider limits years)
  for name in "${with_40_seeds[@]}"; do
    sweep "$name" 40
  done
  sweep busy_site 30
  sweep curious_users 20
  sweep rare_moments 20
  # tests/all has seed 1.
  scenarios 2..2 "${with_40_seeds[@]}" busy_site curious_users rare_moments quick mixed elections weak_bank calm
}

# A seed that fails without its bug too would say nothing about that bug.
# shellcheck disable=SC2016  # the inner shell expands them
stored_seeds_hold() {
  jq -r '[.bugs[] | "\(.scenario) \(.seed // 1)"] | unique[]' properties/bugs.json | xargs -L 1 -P "$jobs" bash -c '
    log="$("$0" run --scenario "$1" --seed "$2" --explain 0 2>&1)" || { echo "$log" && exit 1; }' "$build/drawproof"
  echo "Each stored seed holds without its bug"
}

planted() {
  stored_seeds_hold
  planted_bugs --caught-only
}

prove() { "$build/drawproof" prove --findings "$build/findings"; }

docs() { tests/readme "$build"; }
workflows() { tests/linters/workflows "$build"; }

properties() { tests/property_seeds "$SEED" "$((SEED + $(size 0 2)))"; }
decoders() { tests/simnet/calls/fuzzer/run "$build" "$((SEED + 1))" "$(size 100000 20000000)"; }  # seed 0 would be random

fuzz() {
  local scenarios options=(--seed-base "$SEED" --hang-after 10m --db "$build/nightly.db" --findings "$build/findings/nightly")
  mapfile -t scenarios < <(basename -s .json properties/scenarios/*.json)
  "$build/drawproof" fuzz --runs "$(size 300 5000)" "${options[@]}"
  "$build/drawproof" fuzz --runs "$(($(size 2 10) * ${#scenarios[@]}))" "${options[@]}" --scenario "${scenarios[@]}"
}

coverage() { SEED=1 tests/coverage; }

# The share of good explanations is judged for all shards together, because one shard may have the hard bugs.
bugs() {
  local jobs=$((jobs < 8 ? jobs : 8))  # `--explained 1` needs at least one good explanation in each shard
  planted_bugs --explained 1 --fault-free-seeds 1..10 | tee "$build/bugs.log"
  awk '/^[0-9]+ of [0-9]+ are explained/ {good += $1; all += $3}
    END {print good " of " all " are explained in all; expected: 80 %"; exit !(all > 0 && 100 * good >= 80 * all)}' \
    "$build/bugs.log"
}

# share_of_bugs N FILTER: the ids of every N-th planted bug that passes this jq filter. SEED chooses the offset.
share_of_bugs() {
  jq -r ".bugs[] | select($2) | .id" properties/bugs.json | sed -n "$((SEED % $1 + 1))~$1p"
}

causes() {
  local bugs
  mapfile -t bugs < <(share_of_bugs "$(size 2 1)" .needs_fault)
  tests/causes "$build" "${bugs[@]}"
}

proofs() {
  local parts=(orders_bugs faults_bugs trials large faults)
  ((!is_large)) || parts+=(largest calls)
  tests/proofs "$build" "${parts[@]}"
}

# Chance may let a bug through 500 cases, so these seeds are fixed.
generated_bugs() {
  local seeds
  mapfile -t seeds < <(seq "$(size 1 3)")
  tests/generated_bugs "$build" "${seeds[@]}"
  if ((is_large)); then
    build_targets guards
    tests/guards "$build" --count
    tests/guards "$build"
  fi
}

money_bugs() {
  local bugs=(M15 M25 M78 M79 M80)
  RC_PARAMS="seed=$SEED max_success=$(size 500 15000)" env -C "$build" ./tests_money --gtest_filter='Money.*'
  SEED=1 tests/money_bugs "$build" "${bugs[@]}"  # chance may let a bug through, so this seed is fixed
  local id work="$build/money_bugs/fuzz"
  for id in M78 M79 M80 M81; do  # the default fuzz, with fresh seeds, must catch each within 200 runs
    rm -rf "$work" && mkdir "$work"
    env -C "$work" "../../bugs/drawproof-$id" fuzz --time 5m --stop-at-first --shrink 0 >"$work/log" || (($? == 1))
    awk '$1 == "Runs" {runs = $2} $1 == "Verdict" {verdict = $2}
      END {print id, verdict, "after", runs, "runs"; exit verdict != "FAIL" || runs > 200}' id="$id" "$work/log"
  done
}

demos() {
  local id
  for id in A01 N01 Q02; do
    tests/demo "$id" | tee "$build/demo.log"
    grep -q '^==== The scenario' "$build/demo.log"
  done
  ! tests/demo no_such_bug
}

release() { release_universes release "$(fresh_seeds 10 500)"; }

release_bugs() {
  needs_x86
  build_targets release_bugs
  # Chance may let a bug through 20 fresh seeds, so the default seeds are fixed. --large allows 100 fresh ones.
  jq -r '.bugs[].id' tests/e2e/release/bugs.json |
    SEED="$(size 1 "$SEED")" SEEDS="$(size 20 100)" xargs -n 1 -P "$jobs" tests/e2e/release/bugs "$build"
}

mishaps() { release_universes mishaps "$(fresh_seeds 40 1000)"; }

upgrades() {
  local trace options=(--findings "$build/findings" --hang-after 600)
  for trace in tests/e2e/release/traces/*.json; do
    upgrade a46c9072 replay --quiet "$trace"
  done
  upgrade a46c9072 run --seeds "$(fresh_seeds 8 40)" "${options[@]}"
  DRAWPROOF_NO_FAULTS=1 upgrade a46c9072 run --seeds "$(fresh_seeds 4 10)" "${options[@]}"
}

reality() {
  tests/e2e/reality/process "$build" 3
  tests/e2e/reality/provider "$build" 2
  tests/e2e/reality/cluster "$build" 4 "$SEED"
}

# Those that need root or network namespaces come last, because exit code 77 ends the stage.
operations() {
  tests/e2e/reality/backups "$build"
  tests/e2e/released/data "$build"
  tests/e2e/released/lotteries "$build"
  tests/e2e/reality/mishaps "$build"
  tests/e2e/reality/operators "$build"
  tests/e2e/reality/installed "$build"
}

website() { tests/e2e/website/browser "$build"; }
timeline() { tests/traces/view/browser "$build"; }

consumer() {
  tests/e2e/consumer/components "$build"
  tests/e2e/consumer/run "$build"
}

other_boost() { tests/e2e/consumer/other_boost "$build"; }

released() {
  tests/e2e/released/tools "$build"
  tests/e2e/released/projects "$build" whole
}

package() { tests/e2e/reality/package "$build"; }
subjects() { tests/simnet/subjects/run "$build" "$(size 20 100)"; }
programs() { tests/simnet/programs/run "$build" "$(size 6 100)"; }
compose() {
  tests/traces/compose/run "$build" "$(size 10 500)"
  tests/traces/compose/false_passes/run "$build"
}

aimed() {
  tests/traces/compose/aimed "$build" tickets "$(size 30 200)" "$(size "$((SEED % 2))/2" 0/1)"
  tests/traces/compose/aimed "$build" box-office "$(size 8 200)" "$(size "$((SEED % 8))/8" 0/1)"
  ((is_large)) || return 0
  local shop
  for shop in $(jq -r 'keys - ["tickets", "box-office"] | .[]' tests/traces/compose/shops.json); do
    tests/traces/compose/aimed "$build" "$shop"
  done
}

rows() {
  SHARE="$(size "$((SEED % 8))/8" 0/1)" tests/traces/compose/rows/run "$build" "$(size 8 200)" stores example box-office
  ((!is_large)) || tests/traces/compose/rows/run "$build" 200 tickets giftshop studio ferry mysql
  ((!is_large)) || TABLES=1 tests/traces/compose/orders "$build"
}

adoption() {
  local tools=(k6 locust)
  ((is_large)) || tools=("${tools[SEED % 2]}")
  SHARE="$(size "$((SEED / 2 % 6))/6" 0/1)" tests/traces/compose/adoption/run "$build" "$(size 12 200)" "$(size 2 100)" "${tools[@]}"
}

orders() { tests/traces/compose/orders "$build" "$(size "$((SEED % 3))/3" 0/1)"; }
false_proofs() { tests/traces/compose/false_passes/proofs/run "$build" "$(size "$((SEED % 5))/5" 0/1)"; }

differential() {
  local run=(tests/traces/compose/differential/run "$build")
  "${run[@]}" --seeds "$(fresh_seeds 8 200)" --hermitage "$(size "$((SEED % 12))/12" 0/1)" \
    --program tests/traces/compose/differential/{either_victim,snapshot_at_prepare}.json
  # The comparison must be able to fail. This cell is the lost update, which needs a preemption.
  "${run[@]}" --hermitage 49/84 -- --preemptions 0 >"$build/differential.log" && return 1
  grep -q '^  missing: ann=(10)/1 | bob=(10)/1' "$build/differential.log"
  echo "Without preemptions, the lost update is missing"
}

correct() { AIM="$(size 0 200)" tests/traces/compose/correct/run "$build" "$(fresh_seeds 8 100)" tickets django php node puma sqlite etcd java; }
mongodb() { AIM="$(size 0 200)" tests/traces/compose/correct/run "$build" "$(fresh_seeds 8 100)" mongodb; }

images() {
  tests/traces/compose/images/run "$build" "$(size 4 100)"
  tests/traces/compose/images/podman "$build"
}

suggested() { SHARE="$(size "$((SEED % 6))/6" 0/1)" tests/traces/compose/suggested/run "$build"; }
verdicts() { tests/traces/compose/false_passes/verdicts "$build"; }
models() { tests/traces/compose/models/run "$build"; }
gallery() { tests/simnet/gallery/run "$build" "$(size 10 50)" "$(size "$((SEED % 4))/4" 0/1)"; }

search() {
  tests/setup bench
  build_targets libraft
  if ((is_large)); then
    subjects || (($? == 77))  # it prepares the published programs
    LIMIT=3m tests/bench/search/run "$build"
  else
    CAMPAIGNS=1 LIMIT=30s tests/bench/search/run "$build" libraft
  fi
}

boot() { tests/bench/boot/run "$build" "$(size small large)"; }

instructions() {
  tests/setup bench
  build_targets bench_guests bench_ledger bench_real bench_years forecast_chart  # no other stage builds them
  tests/bench/instructions/run "$build"
}

slurm() {
  tests/setup slurm
  tests/e2e/slurm "$build"
}

alone() { tests/compile_alone; }

build_sanitized_tests() {
  cmake -B "$PWD/build/matrix/clang-asan" -DDRAWPROOF_TESTS=ON -Wno-dev >/dev/null
  cmake --build "$PWD/build/matrix/clang-asan"
}

sanitizers() {
  local folder="$PWD/build/matrix/clang-asan"
  tests/setup llvm
  tests/matrix clang-asan "$build/drawproof" "$folder"
  build_sanitized_tests
  # The usual 60 seeds of a replica cluster would take six minutes in this build.
  DRAWPROOF_REPLICA_SEEDS="$SEED:$(size 4 20)" \
    ctest --test-dir "$folder" "${ctest_options[@]}" -L unit -LE slow -E '^GeneratedUniverse[.]' -I "$(size "$((SEED % 4 + 1)),,4" 1)"
  ctest --test-dir "$folder" "${ctest_options[@]}" -R '^TraceMutations[.]SpoiltBytes$'
  RC_PARAMS="seed=$SEED max_success=4" "$folder/tests_properties" --gtest_filter='GeneratedUniverse.HoldsAltogether*'
}

matrix_presets() { size "dev-asan clang" "dev asan clang"; }

matrix() {
  local preset bugs
  for preset in $(matrix_presets); do
    tests/matrix "$preset" "$build/drawproof" "$PWD/build/matrix/$preset"
  done
  mapfile -t bugs < <(share_of_bugs "$(size 4 1)" true)
  tests/replay_bugs "$build/bugs" "$PWD/build/matrix/clang" "$build/replay_bugs" "${bugs[@]}"
}
