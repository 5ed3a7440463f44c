# To be sourced. bare_debian FOLDER OPTION...: debootstrap of this machine's release of Debian, from the mirror
# that its apt uses. The log is FOLDER.log.
bare_debian() {
  local release mirror proxy plain_path code=0
  release="$(. /etc/os-release && echo "$VERSION_CODENAME")"
  mirror="$(apt-get indextargets --format '$(RELEASE) $(REPO_URI)' | awk -v release="$release" '$1 == release && !found++ {print $2}')"
  eval "$(apt-config shell proxy Acquire::http::Proxy)"
  export http_proxy="${proxy:-${http_proxy:-}}"
  mkdir -p "$1"
  plain_path="$(mktemp -d)"  # debootstrap cannot work in a path with a space
  unshare --mount -- bash -ec 'mount --bind "$0" "$1" && exec debootstrap "${@:2}"' "$1" "$plain_path" \
    --variant=minbase "${@:2}" "$release" "$plain_path" "$mirror" >"$1.log" 2>&1 || code=$?
  rmdir "$plain_path"
  ((code == 0)) || { tail "$1.log" && echo "debootstrap has failed" && return 1; }
}
