#!/usr/bin/env bash
# Follows the README in a fresh copy of this working tree: runs each dotnet command of its sh blocks in order, with free ports
# in place of the printed ones, and then calls the servers that they started. Exits with 1 and the logs if anything fails.
#   clone.sh FOLDER: a folder with the machine's packages but ours. Templates and our packages are installed apart from the user's.
set -u
root=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../.." && pwd) || exit 2
work=$(mktemp -d) || exit 2
servers=() urls=()
trap 'kill "${servers[@]}" 2>/dev/null; wait; rm -rf "$work"' EXIT
unset CI
installed=$1
export RunAnalyzers=false # tests/lint.sh runs them on the same files.

fail() {
  tail -n 15 "$work"/log.*
  echo "README: $1"
  exit 1
}
blocks() { awk -v start="\`\`\`$1" -v most="${2:-99}" '$0 == start {on = ++n <= most; next} /^```/ {on = 0} on' README.md; }
answers() { # expected part, arguments of curl; asks again for 30 s
  local until=$((SECONDS + 30))
  while [[ $(curl -s -m 20 "${@:2}") != *"$1"* ]]; do
    [ $SECONDS -lt $until ] || fail "no '$1' from ${*: -1}"
    sleep 0.2
  done
}
serve() { # command, log; the answer of a ready server, and the end of its path
  local any=http://127.0.0.1:0 url="" until=$((SECONDS + 600))
  URLS=$any bash -c "exec $(sed -E "s#http://localhost:[0-9]+#$any#" <<<"$1")" >"$2" 2>&1 &
  servers+=($!)
  while [ -z "$url" ]; do
    kill -0 "${servers[-1]}" 2>/dev/null && [ $SECONDS -lt $until ] || fail "no server from: $1"
    sleep 0.2
    url=$(grep -aom1 'http://127.0.0.1:[1-9][0-9]*' "$2" | head -n 1)
  done
  answers "${3-\"ready\"}" "$url/health${4-/ready}"
  urls+=("$url")
}

# Many people keep their clones in a folder named src, and paths may have spaces.
clone="$work/my projects/src/actorcluster"
mkdir -p "$clone" && git -C "$root" ls-files -z --cached --others --exclude-standard |
  tar -C "$root" --null --ignore-failed-read -T - -c | tar -C "$clone" -x && cd "$clone" || exit 2

mapfile -t commands < <(blocks sh | grep '^dotnet ')
for i in "${!commands[@]}"; do
  command=${commands[i]}
  case $command in
    'dotnet new '*) bash -c "$command --debug:custom-hive '$work/hive'" >"$work/log.$i" 2>&1 || fail "failed: $command" ;;
    'dotnet run '*MyChat*)
      RestorePackagesPath=$work/cache RestoreFallbackFolders=$installed serve "$command -- --urls http://localhost:5080" "$work/log.$i" Healthy ""
      ;;
    'dotnet run '*) serve "$command" "$work/log.$i" ;;
    *) bash -c "$command" >"$work/log.$i" 2>&1 || fail "failed: $command" ;;
  esac
done
[ ${#urls[@]} = 3 ] || fail "its commands start ${#urls[@]} servers, not the sample, the reader's own and the sample's second node."
sample=${urls[0]} own=${urls[1]} second=${urls[2]}

answers '<html' "$sample/?user=ann"
answers '"node2"' "$sample/cluster/status?user=operator"
answers '"node1"' "$second/cluster/status?user=operator"

answers 'Register as a new user' -L "$own/"
answers customElements "$own/_content/ActorCluster.Gateway/actor-cluster-room.js"

for server in "${servers[@]}"; do kill "$server" && wait "$server" || fail "a server did not shut down gracefully."; done
