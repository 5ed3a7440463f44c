# shellcheck shell=bash
# To be sourced: which stages of tests/nightly are due.
#
# The record has a line for each stage that has ever passed: its name, the time in UTC, the commit, and its seconds of
# wall time and of processor time. It is a file of the repository, so that every clone knows what has been run.

declare -A budget_min=()  # by stage: minutes on two processors; the caller fills it
record=tests/last_passed.txt

# last_pass NAME: its line of the record; nothing if it has never passed.
last_pass() {
  [[ ! -e "$record" ]] || awk -v name="$1" '$1 == name' "$record"
}

# The commit that is tested, with "+" if files differ from it. Changes of the record alone do not count, so all stages
# can pass on one commit although they are run, and their results committed, on several days.
tested_commit() {
  local others=(-- . ":!$record") commit
  commit="$(git log -1 --format=%h --abbrev=8 "${others[@]}" 2>/dev/null)" || { echo unknown && return; }
  git diff --quiet HEAD "${others[@]}" || commit+=+
  echo "$commit"
}

# remember_pass NAME COMMIT WALL_S PROCESSOR_S
remember_pass() {
  local lines
  lines="$(
    [[ ! -e "$record" ]] || awk -v name="$1" '$1 != name' "$record"
    printf '%-16s %s %-9s %5d %5d\n' "$1" "$(date -u +%FT%TZ)" "${@:2}"
  )"
  LC_ALL=C sort <<<"$lines" >"$record"
}

# longest_waiting_first NAME...: a line for each. Those that have never passed come first, in the given order.
longest_waiting_first() {
  local name time
  for name in "$@"; do
    read -r _ time _ <<<"$(last_pass "$name")"
    echo "${time:-0} $name"
  done | LC_ALL=C sort -s -k 1,1 | cut -d ' ' -f 2
}

# slice NUMBER MINUTES NAME...: the stages that fit into that time are packed into slices. Prints the stages of the slice
# with this number, counted round and round, so consecutive numbers run each such stage once.
slice() {
  local number="$1" most="$2" name i slices=() used=()
  for name in "${@:3}"; do
    ((budget_min[$name] <= most)) || continue
    i=0
    while ((${used[i]:-0} + budget_min[$name] > most)); do
      ((++i))
    done
    used[i]=$((${used[i]:-0} + budget_min[$name]))
    slices[i]+="$name"$'\n'
  done
  printf %s "${slices[number % ${#slices[@]}]}"
}

# seconds_of TIME: such as 90s, 20m or 4h. Fails on anything else.
seconds_of() {
  local -A unit_s=([s]=1 [m]=60 [h]=3600)
  [[ "$1" =~ ^([1-9][0-9]{0,5})([smh])$ ]] && echo $((BASH_REMATCH[1] * unit_s[${BASH_REMATCH[2]}]))
}
