#!/usr/bin/env bash
# Runs one benchmark of this tree and of another commit in turns, and prints the medians of their values and of the pairs' ratios.
# ./against.sh [--field FIELD]... [--sample | --template] COMMIT ROUNDS NAME [ARGUMENTS OF THE BENCHMARK...]. Needs the repository's history.
# It prints one line for each --field, which names a number of the benchmark's last line. The default is value.
# With --sample, or if that commit lacks the benchmark, this tree's benchmark runs with that commit's sample server.
# With --template, it runs with the published template of each.
set -euo pipefail
root=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." && pwd)
fields=()
while [ "${1:-}" = --field ] && [ $# -ge 2 ]; do
  fields+=("$2")
  shift 2
done
serves=""
case ${1:-} in --sample | --template) serves=${1#--}; shift ;; esac
[ ${#fields[@]} -gt 0 ] || fields=(value)
[ $# -ge 3 ] && [[ $2 =~ ^[1-9][0-9]*$ ]] || { sed -n '2,6s/^# //p' "$0" >&2; exit 64; }
commit=$(git -C "$root" rev-parse --short --verify "$1^{commit}") rounds=$2
shift 2
other=${TMPDIR:-/tmp}/actorcluster-bench-$(id -u)-$commit
bin=bench/Cluster.Bench/bin/Release/net11.0
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1

build() { dotnet build "$1/bench/Cluster.Bench" -c Release -v quiet --nologo -p:RunAnalyzers=false >&2; }
value() { # tree, arguments. The whole last line goes to standard error.
  local line field bench=$1 server=()
  if [ "$serves" = template ]; then
    bench=$root server=(--server "$1/bench/bin/template/Server.dll")
  elif [ "$serves" = sample ] || ! grep -qx -- "$2" <(dotnet "$1/$bin/Cluster.Bench.dll" list); then
    bench=$root server=(--server "$1/$bin/Cluster.Sample.dll")
  fi
  line=$(cd "$bench" && dotnet "$bin/Cluster.Bench.dll" "${@:2}" ${server[@]+"${server[@]}"} --json | tail -n 1) || return
  echo "${1##*/}: $line" >&2
  for field in "${fields[@]}"; do
    [[ $line =~ \""$field"\":(-?[0-9.]+(E[-+]?[0-9]+)?) ]] || { echo "That line has no number called $field." >&2; return 64; }
    printf '%s ' "${BASH_REMATCH[1]}"
  done
}
median() { sort -g | awk '{v[NR] = $1} END {printf "%.6g", (v[int((NR + 1) / 2)] + v[int(NR / 2) + 1]) / 2}'; }

if [ ! -O "$other/built" ]; then
  rm -rf "$other"
  mkdir "$other"
  "$root/build/unpack.sh" "$commit" "$other"
  build "$other"
  touch "$other/built"
fi
build "$root"
if [ "$serves" = template ]; then
  [ -f "$other/bench/bin/template/Server.dll" ] || "$root/bench/template.sh" "$other" >/dev/null
  "$root/bench/template.sh" >/dev/null
fi

pairs=""
for round in $(seq "$rounds"); do
  # The order changes, so that a machine that gets slower favours neither.
  if [ $((round % 2)) = 1 ]; then
    theirs=$(value "$other" "$@")
    ours=$(value "$root" "$@")
  else
    ours=$(value "$root" "$@")
    theirs=$(value "$other" "$@")
  fi
  pairs+="$ours $theirs"$'\n'
done
column() { printf %s "$pairs" | awk "{print $1}" | median; }
for index in "${!fields[@]}"; do
  ours=\$$((index + 1)) theirs=\$$((index + 1 + ${#fields[@]}))
  ratio=null
  if printf %s "$pairs" | awk "$theirs == 0 {exit 1}"; then ratio=$(column "$ours / $theirs"); fi
  printf '{"bench":"%s","field":"%s","value":%s,"against":"%s","yardstick":%s,"ratio":%s}\n' \
    "$1" "${fields[index]}" "$(column "$ours")" "$commit" "$(column "$theirs")" "$ratio"
done
