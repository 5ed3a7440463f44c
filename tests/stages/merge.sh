# shellcheck shell=bash
# shellcheck disable=SC2154  # `run` sets `build`
# The stages of tests/all in table.txt. Each is the function of its name.

install_program() {
  local prefix="$PWD/$build/installed_first"
  rm -rf "$prefix"
  cmake --install "$build" --prefix "$prefix" >/dev/null
  "$prefix/bin/drawproof" --version
}

alike() { tests/e2e/reality/alike "$build"; }
real_process() { tests/e2e/reality/process "$build" 1; }
real_provider() { tests/e2e/reality/provider "$build" 1; }
real_cluster() { FAULTS="cut one_way folder disk everything" tests/e2e/reality/cluster "$build" 1 "$SEED"; }
real_accounts() { tests/e2e/released/accounts "$build"; }

purchase() {
  ONLY='buys a ticket|see the numbers' tests/e2e/website/browser "$build" website.mjs | tee "$build/browser.log"
  grep -qE '^(#|ℹ) pass 2$' "$build/browser.log" || { echo "expected two tests to pass" && return 1; }
}

each_scenario() { scenarios 1..1; }
mixed() { "$build/drawproof" run --scenario mixed --seeds 101..120 --jobs 1; }

small_proofs() {
  "$build/drawproof" prove --only orders --buyers 2 --tickets 1 --findings "$build/findings"
  "$build/drawproof" prove --only faults --shard 0/20 --findings "$build/findings"
}

saga_bugs() { planted_bugs --caught-only --in system/lottery/rules/saga.cc system/lottery/worker/bank_steps.cc; }

example_shop() {
  local packages
  needs_x86
  packages="$(tests/simnet/programs/packages "$build")"
  DRAWPROOF_OVERLAY="$packages" LOCK_THE_ROW=yes KEEP_THE_KEY=yes \
    "$build/drawproof" test traces/examples/shop/compose.yaml --seed 1 --findings "$build/findings" | tail -n 5
}

one_mishap() { release_universes mishaps 1..1; }
one_upgrade() { upgrade a46c9072 run --seed 1 --findings "$build/findings" --hang-after 600; }
old_projects() { tests/e2e/released/projects "$build"; }
old_checks() { tests/e2e/released/checks "$build"; }
