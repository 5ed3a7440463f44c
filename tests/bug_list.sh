# To be sourced. "id scenario seeds S1,S2 fast|slow seed" per planted bug of CATALOGUE.
planted_bugs_of() {  # CATALOGUE
  jq -r '.bugs[] | [.id, .scenario, .seeds, (.caught_by | join(",")), (if .fast then "fast" else "slow" end), .seed // 1]
    | join(" ")' "$1"
}

wanted() {  # BUG NAMES...: no names, or one of them
  local bug="$1" name
  shift
  (($# == 0)) && return 0
  for name in "$@"; do [[ "$name" == "$bug" ]] && return 0; done
  return 1
}
