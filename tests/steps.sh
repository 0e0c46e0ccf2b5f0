# shellcheck shell=bash
# What the steps of test.sh share: the build, running tests, and counting them. It keeps to what macOS has, bash 3.2 among it.

passed=0 failed=0
minutes_max=30 # For the tests of one project.
logs=$(mktemp -d) || exit 2
background=""
trap '[ -z "$background" ] || kill $background 2>/dev/null; rm -rf "$logs"' EXIT

say() { printf '\n== %s (%s s)\n' "$1" "$SECONDS"; }
fail() { echo "test: $1" >&2; exit 1; }

build() {
  say "Build"
  dotnet restore ActorCluster.sln --locked-mode -v quiet || fail "the restore differs from the lock files, or a package is missing."
  dotnet build ActorCluster.sln -c Release --no-restore -v quiet --nologo || fail "the build failed."
}

run_tests() { # project, filter; without a filter, the first tier
  local log=$logs/$1 p f s threads=()
  # Nodes inside the tests' own process mostly wait for their timers.
  if [ -z "${2:-}" ] || [[ $1 == Core && $2 != Duration=long ]]; then threads=(xUnit.MaxParallelThreads=3x); fi
  say "Cluster.$1.Tests"
  dotnet test "tests/Cluster.$1.Tests" -c Release --no-build --nologo --logger "console;verbosity=normal" ${2:+--filter "$2"} \
    -- RunConfiguration.TestSessionTimeout=$((minutes_max * 60000)) ${threads[@]+"${threads[@]}"} 2>&1 | tr -d '\r' >"$log"
  # A skipped test counts as failed: what cannot run says so and fails.
  read -r p f s < <(awk '/^ *(Passed|Failed|Skipped): *[0-9]+$/ {n[$1] += $2} END {print n["Passed:"] + 0, n["Failed:"] + 0, n["Skipped:"] + 0}' "$log")
  passed=$((passed + p)) failed=$((failed + f + s))
  # Nodes log errors in tests that crash them on purpose, so the log is shown only after a failure.
  if grep -aq '^Test Run Successful' "$log"; then echo "Passed: $p"; else grep -av '^ *Passed ' "$log"; fi
  grep -aE -A6 '^  (Failed|Skipped) ' "$log" >>"$logs/failures"
  if ! grep -aq '^Test Run Successful' "$log" && [ "$f" = 0 ]; then
    echo "test: Cluster.$1.Tests did not end as it should." | tee -a "$logs/failures" >&2
    failed=$((failed + 1))
  fi
}

count_script() { # its name, and its output, which ends with "N passed, N failed"
  local p f
  read -r p f < <(sed -n '$s/^\([0-9]*\) passed, \([0-9]*\) failed$/\1 \2/p' "$2")
  [ -n "${f:-}" ] || echo "test: $1 did not end as it should." >&2
  [ "${f:-1}" = 0 ] || { echo "$1:" && grep -av '^ok ' "$2" | tail -n 15; } >>"$logs/failures"
  passed=$((passed + ${p:-0})) failed=$((failed + ${f:-1}))
}

run_script() { # a script and its arguments
  "$@" 2>&1 | tee "$logs/script" | grep -av '^ok '
  count_script "$1" "$logs/script"
}

bench="dotnet bench/Cluster.Bench/bin/Release/net10.0/Cluster.Bench.dll"
run_benches() { # rows
  local line row
  for row; do
    line=$(timeout --kill-after=5 180 $bench "$row" --seconds 1 --runs 1 --rooms 20 --nodes 2 --connections 1000 --messages 20000 \
      --users 40 --megabytes 20 --json 2>"$logs/bench" | tail -n 1)
    if [[ $line == "{\"bench\":\"$row\",\"value\":"[0-9]* ]]; then
      echo "bench $row runs"
      passed=$((passed + 1))
    else
      echo "test: bench $row failed: $line" | tee -a "$logs/failures"
      cat "$logs/bench"
      failed=$((failed + 1))
    fi
  done
}

finish() { # a last remark
  # Once more, because a long log may be cut at its beginning.
  if [ -s "$logs/failures" ]; then say "Failures"; cut -c1-300 "$logs/failures" | head -n 100; fi
  say "Done"
  [ -z "${1:-}" ] || echo "$1"
  echo "$passed passed, $failed failed"
  [ "$failed" = 0 ] && [ "$passed" -gt 0 ]
  exit
}
