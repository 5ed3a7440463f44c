# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # variables are shared with the scripts that read this file
# Functions for tests that open what a release has stored. To be read with `source`, after setting: source (the
# checkout), build, drawproof (the program), work (a folder, which is emptied and entered).

# shellcheck source=/dev/null
source "$source/tests/e2e/reality/cluster.sh"
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit
trap 'jobs -p | xargs -r kill 2>/dev/null || true; wait' EXIT
export DRAWPROOF_ENGINES=none  # an image of the same name in Docker or Podman must not stand in for a stored one

has() { grep -qE -- "$2" <<<"$1" || { tail -n 40 <<<"$1" && fails "expected: $2"; }; }  # TEXT PATTERN
is() { [[ "$(jq "$2" <<<"$1")" == true ]] || { echo "$1" && fails "expected: $2"; }; }  # JSON FILTER
free_address() { "$source/tests/e2e/reality/keep_open" 0 printenv WEBSITE; }
eventually() { within_a_minute "$@" 2>/dev/null || fails "this did not happen within a minute: $*"; }

# ends CODES ARGUMENT...: the program ends with a code that this pattern matches. `printed` has its standard output,
# and `said` its standard error too.
ends() {
  local code=0
  printed="$("$drawproof" "${@:2}" 2>"$work/errors.txt")" || code=$?
  said="$(cat "$work/errors.txt")"$'\n'"$printed"
  [[ "$code" =~ ^($1)$ ]] || { tail -n 40 <<<"$said" && fails "drawproof ${*:2}: expected exit code $1, got $code"; }
}

# verdict_is FILTER: for the JSON lines of the last `replay` or `test --seed`.
verdict_is() { is "$(jq 'select(.type == "end").verdict' <<<"$printed")" "$1"; }

# run_holds ARGUMENT..., run_violates PROPERTY ARGUMENT...: for `replay` and `test --seed`.
run_holds() {
  ends 0 "$@" --json
  verdict_is '.outcome == "holds"'
}
run_violates() {
  ends 1 "${@:2}" --json
  verdict_is ".property == \"$1\""
}

faults_strike() { is "$(jq -s 'map(select(.type == "fault" and .strikes))' <<<"$printed")" "length == $1"; }

# unpack PROJECT: enters a new copy of it from the folder `stored`, because commands add to the findings that later ones read.
unpack() {
  cd "$work" || exit
  rm -rf "$1"
  tar -xzf "$stored/$1.tar.gz"
  cd "$1" || exit
}

# goes_on CODE ARGUMENT...: this `fuzz` adds a campaign and runs to campaign.db. `printed` has its result.
goes_on() {
  local runs
  ends 0 campaign show campaign.db --json
  runs="$(jq .total.runs <<<"$printed")"
  ends "$1" fuzz "${@:2}" --seed-base 100 --json
  is "$("$drawproof" campaign show campaign.db --json)" "(.campaigns | length) == 2 and .total.runs > $runs"
}

# `config` prints each member of config.json, with the same value.
config_is_as_stored() {
  local changed
  ends 0 config
  changed="$(jq --slurpfile stored config.json --arg project "$(pwd -P)" '
    def changes($now; $path):
      if type == "object" and ($now | type) == "object" or type == "array" and ($now | type) == "array" and length == ($now | length)
      then keys[] as $key | .[$key] | changes($now[$key]; $path + [$key])
      else select(. != $now) | $path end;
    walk(if type == "string" then split($project) | join("PROJECT") else . end) as $now | [$stored[0] | changes($now; [])]' <<<"$printed")"
  is "$changed" '. == []'
}

needs_guests() {
  [[ "$(uname -m)" == x86_64 && -x /usr/bin/python3 ]] || { echo "Compose projects need x86-64 and /usr/bin/python3" && exit 77; }
}

serve() {  # FOLDER OPTION...
  website="$(free_address)"
  operators="$(free_address)"
  "$drawproof" serve --data "$1" --listen "$website" --operators "$operators" "${@:2}" >"$1.log" 2>&1 &
  server=$!
  eventually grep -q 'is open' "$1.log"
}
stop() { kill "$1" && wait "$1"; }

visit() { curl --silent --location --cookie "$1.cookies" --cookie-jar "$1.cookies" "${@:3}" "http://$website$2"; }  # USER PATH
submit() {  # USER PAGE ACTION FIELDS
  local hidden
  hidden="$(visit "$1" "$2" | grep -oE 'name="(token|key)" value="[^"]*"' | sort -su -k 1,1 |
    sed 's/name="\(.*\)" value="\(.*\)"/\&\1=\2/' | tr -d '\n')"
  visit "$1" "$3" --data "$4$hidden"
}
sign_in() { rm -f "$1.cookies" && submit "$1" /sign-in /sign-in "name=$1&password=correct+horse" >/dev/null; }

tickets_of() { visit "$1" /v1/history | jq '[.. | objects | select(.kind == "confirmed")] | length'; }
has_tickets() { [[ "$(tickets_of "$1")" == "$2" ]]; }

post() {  # USER PATH JSON
  visit "$1" "$2" --header "idempotency-key: $RANDOM-$RANDOM" --header 'content-type: application/json' --data "$3"
}
hold() {  # USER: a ticket of the next draw
  local draw
  draw="$(visit "$1" /v1/calendar | jq -r '"\(.name)-\(.next)"')"
  post "$1" /v1/holds '{"draw": "'"$draw"'", "sku": "lucky", "count": 1, "seen_available": 0, "seen_version": 0}'
}
# A draw closes every 20 s. This fails while none is on sale, and in the last 5 s, when the charge might be refunded.
buys() {  # USER
  local purchase
  ((EPOCHSECONDS % 20 < 15)) || return
  purchase="$(hold "$1" | jq -er .purchase)" && post "$1" "/v1/purchases/$purchase/pay" '{"card": "4242"}' >/dev/null
}

recovers() {  # USER CODE
  rm -f "$1.cookies"
  submit "$1" /recover /recover "name=$1&code=$2&new_password=another+horse" >/dev/null
  visit "$1" /v1/balance | jq -e --arg user "$1" '.user == $user' >/dev/null
}

start_bank() {  # FOLDER
  provider="$(free_address)"
  "$drawproof" bank --listen "$provider" --data "$1" >"$1.log" 2>&1 &
  bank=$!
  eventually grep -q 'is open' "$1.log"
}
ask_bank() { curl --silent --globoff --user sk_test_1: "${@:2}" "http://$provider/v1/$1"; }  # PATH OPTION...

hashes_in() { find "$1" -type f -exec sha256sum {} + | sort; }

audit_says() {  # FOLDER PATTERN...
  local before report pattern
  before="$(hashes_in "$1")"
  report="$("$drawproof" audit "$1")" || { echo "$report" && fails "the audit of $1 does not pass"; }
  [[ "$(hashes_in "$1")" == "$before" ]] || fails "the audit has changed $1"
  for pattern in "${@:2}"; do
    has "$report" "$pattern"
  done
}
