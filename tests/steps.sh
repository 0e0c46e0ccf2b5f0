# shellcheck shell=bash
# What the steps of test.sh share: the build, running tests, and counting them. It keeps to what macOS has, bash 3.2 among it.

passed=0 failed=0
minutes_max=30 # For the tests of one project.
logs=$(mktemp -d) || exit 2
background="" memory=""
trap '[ -z "$background" ] || kill $background 2>/dev/null; rm -rf "$logs" "$memory"' EXIT

step="" step_began=0
# Begins a step, and prints the time of the one before it.
say() {
  [ -z "$step" ] || printf '%5d s  %s\n' $((SECONDS - step_began)) "$step" | tee -a "$logs/times"
  step=$1 step_began=$SECONDS
  printf '\n== %s\n' "$1"
}
fail() { echo "test: $1" >&2; exit 1; }

build() { # the solution, or a filter of it
  say "Build"
  dotnet restore "$1" --locked-mode -v quiet || fail "the restore differs from the lock files, or a package is missing."
  dotnet build "$1" -c Release --no-restore -v quiet --nologo -p:ShouldUnsetParentConfigurationAndPlatform=false || fail "the build failed."
}

# These tests commit thousands of times, and none is about the disk. A container's /dev/shm may be too small.
use_memory_for_files() {
  [ -w /dev/shm ] && [ "$(df -Pk /dev/shm | awk 'NR == 2 {print $4}')" -gt 2000000 ] || return 0
  memory=$(mktemp -d /dev/shm/actorcluster-XXXXXX) && export TMPDIR=$memory
}

# Leaves the tests' output in a log, so that it can run in the background.
start_tests() { # project, filter, tests at a time for each core
  local began=$SECONDS first=()
  # With 256 MB (in hex) between collections, most nodes are gone before the garbage collector would copy them.
  [ "$2" != Needs=None ] || first=(-e ACTORCLUSTER_TEST_TIER=first -e DOTNET_GCgen0size=10000000)
  dotnet test "tests/Cluster.$1.Tests/bin/Release/net11.0/Cluster.$1.Tests.dll" --nologo --logger "console;verbosity=normal" --filter "$2" \
    ${first[@]+"${first[@]}"} -- RunConfiguration.TestSessionTimeout=$((minutes_max * 60000)) "xUnit.MaxParallelThreads=${3:-2}x" 2>&1 |
    tr -d '\r' >"$logs/$1"
  echo $((SECONDS - began)) >"$logs/$1.seconds"
}

count_tests() { # project
  local log=$logs/$1 p f s
  # A skipped test counts as failed: what cannot run says so and fails.
  read -r p f s < <(awk '/^ *(Passed|Failed|Skipped): *[0-9]+$/ {n[$1] += $2} END {print n["Passed:"] + 0, n["Failed:"] + 0, n["Skipped:"] + 0}' "$log")
  passed=$((passed + p)) failed=$((failed + f + s))
  # Nodes log errors in tests that crash them on purpose, so the log is shown only after a failure.
  grep -aq '^Test Run Successful' "$log" || grep -av '^ *Passed ' "$log"
  echo "Cluster.$1.Tests: $p passed in $(cat "$log.seconds") s"
  awk -f tests/class-times.awk "$log" >>"$logs/classes"
  grep -aE -A6 '^  (Failed|Skipped) ' "$log" >>"$logs/failures"
  if ! grep -aq '^Test Run Successful' "$log" && [ "$f" = 0 ]; then
    echo "test: Cluster.$1.Tests did not end as it should." | tee -a "$logs/failures" >&2
    failed=$((failed + 1))
  fi
}

run_tests() { # as start_tests
  say "Cluster.$1.Tests"
  start_tests "$@"
  count_tests "$1"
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

bench="dotnet bench/Cluster.Bench/bin/Release/net11.0/Cluster.Bench.dll"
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
  say "Times"
  step=""
  cat "$logs/times"
  printf '%5d s  in all\n' $SECONDS
  [ ! -s "$logs/classes" ] || { say "The slowest classes, by the sum of their tests' times"; step=""; sort -rn "$logs/classes" | head -n 10; }
  # Once more, because a long log may be cut at its beginning.
  if [ -s "$logs/failures" ]; then say "Failures"; step=""; cut -c1-300 "$logs/failures" | head -n 100; fi
  say "Done"
  [ -z "${1:-}" ] || echo "$1"
  echo "$passed passed, $failed failed"
  [ "$failed" = 0 ] && [ "$passed" -gt 0 ]
  exit
}
