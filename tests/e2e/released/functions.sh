# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # variables are shared with the scripts that read this file
# Functions for tests that serve what a release has stored. To be read with `source`, after setting: source (the
# checkout), drawproof (the program), work (a folder, which is emptied and entered).

# shellcheck source=/dev/null
source "$source/tests/e2e/reality/cluster.sh"
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit
trap 'jobs -p | xargs -r kill 2>/dev/null || true; wait' EXIT

has() { grep -qE -- "$2" <<<"$1" || { tail -n 40 <<<"$1" && fails "expected: $2"; }; }  # TEXT PATTERN
free_address() { "$source/tests/e2e/reality/keep_open" 0 printenv WEBSITE; }
eventually() { within_a_minute "$@" 2>/dev/null || fails "this did not happen within a minute: $*"; }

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

audit_says() {  # FOLDER PATTERN...
  local report pattern
  report="$("$drawproof" audit "$1")" || { echo "$report" && fails "the audit of $1 does not hold"; }
  for pattern in "${@:2}"; do
    has "$report" "$pattern"
  done
}
