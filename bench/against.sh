#!/usr/bin/env bash
# Runs one benchmark of this tree and of another commit in turns, and prints the medians of their values and of the pairs' ratios.
# ./against.sh COMMIT ROUNDS NAME [ARGUMENTS OF THE BENCHMARK...]. Needs the repository's history.
# If that commit lacks the benchmark, this tree's benchmark runs with that commit's sample server.
set -euo pipefail
root=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." && pwd)
[ $# -ge 3 ] && [[ $2 =~ ^[1-9][0-9]*$ ]] || { sed -n '2,4s/^# //p' "$0" >&2; exit 64; }
commit=$(git -C "$root" rev-parse --short --verify "$1^{commit}") rounds=$2
shift 2
other=${TMPDIR:-/tmp}/actorcluster-bench-$(id -u)-$commit
bin=bench/Cluster.Bench/bin/Release/net10.0
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1

build() { dotnet build "$1/bench/Cluster.Bench" -c Release -v quiet --nologo -p:RunAnalyzers=false >&2; }
value() { # tree, arguments. The whole last line goes to standard error.
  local line bench=$1 server=()
  grep -qx -- "$2" <(dotnet "$1/$bin/Cluster.Bench.dll" list) || { bench=$root; server=(--server "$1/$bin/Cluster.Sample.dll"); }
  line=$(cd "$bench" && dotnet "$bin/Cluster.Bench.dll" "${@:2}" ${server[@]+"${server[@]}"} --json | tail -n 1) || return
  echo "${1##*/}: $line" >&2
  [[ $line =~ \"value\":([0-9.]+) ]] && echo "${BASH_REMATCH[1]}"
}
median() { sort -g | awk '{v[NR] = $1} END {printf "%.6g", (v[int((NR + 1) / 2)] + v[int(NR / 2) + 1]) / 2}'; }

if [ ! -O "$other/built" ]; then
  rm -rf "$other"
  mkdir "$other"
  git -C "$root" archive "$commit" | tar -x -C "$other"
  build "$other"
  touch "$other/built"
fi
build "$root"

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
echo "{\"bench\":\"$1\",\"value\":$(column '$1'),\"against\":\"$commit\",\"yardstick\":$(column '$2'),\"ratio\":$(column '$1 / $2')}"
