#!/usr/bin/env bash
# Builds everything, checks the formatting, runs every test, and ends with "N passed, N failed". Needs the .NET 10 SDK; installs the rest.
# ./test.sh --quick: only the tests that need no browser, balancer, other outside program, mount or namespace. Installs nothing.
# ./test.sh --days-ahead 730 [other arguments]: the same with the wall clock of every process set forward.
# ./test.sh --without-media: leaves out the tests with a real media server and browsers, and does not install these.
# ./test.sh --nemesis 5m [--nodes 3] [--seed S] [--scenario NAME] [--existing-cluster akka|store] [--json]: faults on real processes and networks for so long, instead of the tests.
set -u
root=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd) || exit 2
cd "$root" || exit 2
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 CI=true

say() { printf '\n== %s (%s s)\n' "$1" "$SECONDS"; }
fail() { echo "test: $1" >&2; exit 1; }

command -v dotnet >/dev/null 2>&1 || fail "dotnet is not on the PATH; install the .NET 10 SDK."

passed=0 failed=0
log=$(mktemp) || exit 2
trap 'rm -f "$log" "$log".*' EXIT

build() {
  say "Build"
  dotnet restore ActorCluster.sln --locked-mode -v quiet || fail "the restore differs from the lock files, or a package is missing."
  dotnet build ActorCluster.sln -c Release --no-restore -v quiet --nologo || fail "the build failed."
}
run_tests() { # project, further arguments of dotnet test
  timeout --kill-after=30 900 dotnet test "tests/$1" -c Release --no-build --nologo --logger "console;verbosity=normal" "${@:2}" |
    tee "$log.$1" | grep -av '^ *Passed '
}
count_tests() { # project
  # A skipped test counts as failed: what cannot run says so and fails.
  read -r p f s < <(sed -n 's/^ *Passed: *\([0-9]*\).*/p \1/p; s/^ *Failed: *\([0-9]*\).*/f \1/p; s/^ *Skipped: *\([0-9]*\).*/s \1/p' "$log.$1" |
    awk '{n[$1]+=$2} END {print n["p"]+0, n["f"]+0, n["s"]+0}')
  passed=$((passed + p)) failed=$((failed + f + s))
  if ! grep -aq '^Test Run Successful' "$log.$1" && [ "$f" = 0 ]; then echo "test: $1 did not end as it should." >&2; failed=$((failed + 1)); fi
}
finish() {
  say "Done"
  echo "$passed passed, $failed failed"
  [ "$failed" = 0 ] && [ "$passed" -gt 0 ]
  exit
}

if [ "$*" = --quick ]; then
  build
  say "Tests, in two processes at once: a third would overload two cores"
  run_tests Cluster.MultiNode.Tests --filter 'Needs!=root&Needs!=program' &
  for name in Client Core Gateway; do run_tests "Cluster.$name.Tests"; done
  wait
  for name in Client Core Gateway MultiNode; do count_tests "Cluster.$name.Tests"; done
  finish
fi

install() { # what, package, why
  say "Installing $1: $3"
  if [ "$(id -u)" = 0 ]; then as_root=""; elif command -v sudo >/dev/null 2>&1; then as_root="sudo"; else fail "$1 is missing; install it: apt-get install $2"; fi
  # These packages would start a server of their own; the tests start theirs.
  case $2 in haproxy | nginx | redis-server | pgbouncer | coturn)
    echo "Its service stays off: systemctl unmask $2"
    $as_root mkdir -p /etc/systemd/system && $as_root ln -s /dev/null "/etc/systemd/system/$2.service" ;;
  esac
  $as_root apt-get update -qq && $as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq "$2" >/dev/null || fail "$1 could not be installed; install it: apt-get install $2"
}
command -v node >/dev/null 2>&1 || install Node.js nodejs "the browser client is held to the same vectors as the others"
if ! command -v initdb >/dev/null 2>&1 && ! ls /usr/lib/postgresql/*/bin/initdb >/dev/null 2>&1; then
  install PostgreSQL postgresql "the store for several machines is tested on servers of its own"
fi
if [ "$(id -u)" = 0 ] && ! command -v iptables >/dev/null 2>&1; then install iptables iptables "the nemesis cuts networks with it"; fi
command -v cc >/dev/null 2>&1 || command -v tcc >/dev/null 2>&1 || install "a C compiler" tcc "the nemesis gives nodes wrong clocks by a small library"

if [ "${1:-}" = --days-ahead ]; then
  [[ ${2:-} =~ ^[1-9][0-9]{0,3}$ ]] || fail "--days-ahead takes 1 to 9999 days."
  ahead="$2" && shift 2
fi
set_clock() { # Only once all is installed and restored: package servers' certificates would seem to have expired.
  [ -n "${ahead:-}" ] || return 0
  "$(command -v cc || echo tcc)" -shared -fPIC -nostdlib -w -o "$log.clock.so" classic/tests/Cluster.MultiNode.Tests/Nemesis/wallclock.c || fail "the clock's library does not compile."
  node -e 'process.stdout.write(new Uint8Array(BigInt64Array.of(BigInt(process.argv[1]) * 86400n).buffer))' "$ahead" >"$log.clock"
  chmod a+rx "$log".clock*
  export LD_PRELOAD="$log.clock.so" WALL_CLOCK="$log.clock"
  say "It is now $(date +%F)"
}

if [ "${1:-}" = --nemesis ]; then
  rm -f "$log"
  shift
  dotnet build tests/Cluster.MultiNode.Tests -c Release -v quiet --nologo >&2 || fail "the build failed."
  exec dotnet tests/Cluster.MultiNode.Tests/bin/Release/net10.0/Cluster.MultiNode.Tests.dll nemesis "$@"
fi

command -v redis-server >/dev/null 2>&1 || install Redis redis-server "chat is measured beside SignalR over it"
for balancer in haproxy nginx; do
  PATH=$PATH:/usr/sbin command -v $balancer >/dev/null 2>&1 || install $balancer $balancer "its file in deploy/ is run before three nodes"
done
[ -x /usr/sbin/pgbouncer ] || install PgBouncer pgbouncer "nodes are run through it"
command -v turnserver >/dev/null 2>&1 || install coturn coturn "it must take the credentials that browsers get"

media=yes
if [ "${1:-}" = --without-media ]; then media=no; shift; fi
[ $# = 0 ] || fail "'$1' is not known; there are --quick, --without-media, --days-ahead and --nemesis."
if [ $media = yes ]; then
  say "Janus and Chromium, where they are missing: conferences are held in browsers"
  tests/media-tools.sh || fail "Janus or Chromium could not be installed; ./test.sh --without-media does without."
fi

# The former engine is frozen: its own tests run only where it differs from the tree that passed them last.
classic=$(git rev-parse -q --verify HEAD:classic 2>/dev/null || echo unknown)
if [ "$classic" != "$(cat classic.passed 2>/dev/null)" ] || ! git diff --quiet HEAD -- classic 2>/dev/null; then
  say "The former engine has changed: its own tests"
  classic/test.sh || fail "classic/test.sh failed. Once it passes, write its tree to the file beside it: git rev-parse HEAD:classic > classic.passed"
fi

build
set_clock

say "What released builds promised"
promise/run.sh | tee "$log" | grep -v '^ok '
read -r passed failed < <(sed -n '$s/^\([0-9]*\) passed, \([0-9]*\) failed$/\1 \2/p' "$log")
[ -n "$failed" ] || { echo "test: promise/run.sh did not end as it should." >&2; passed=0 failed=1; }

say "The README's server, from the packages and from the projects"
tests/packages/run.sh | tee "$log"
read -r p f < <(sed -n '$s/^\([0-9]*\) passed, \([0-9]*\) failed$/\1 \2/p' "$log")
passed=$((passed + ${p:-0})) failed=$((failed + ${f:-1}))

say "Benchmarks: once, small and without thresholds, so that none is found broken on the day it is wanted"
bench="dotnet bench/Cluster.Bench/bin/Release/net10.0/Cluster.Bench.dll"
# What these do is done by others too, or by tests.
rows=$($bench list | grep -vx -e failover -e failover-frozen -e stop -e chat) && [ -n "$rows" ] || fail "the bench does not list its rows."
smoke() {
  local errors line row
  errors=$(mktemp)
  for row; do
    line=$(timeout --kill-after=5 180 $bench "$row" --seconds 1 --runs 1 --rooms 20 --nodes 2 --json 2>"$errors" | tail -n 1)
    if [[ $line == "{\"bench\":\"$row\",\"value\":"[0-9]* ]]; then echo "bench $row runs"; else
      echo "test: bench $row failed: $line"
      cat "$errors"
    fi
  done
  rm -f "$errors"
}
# Those that start servers mostly wait, so the others run beside them, and the check of the formatting too.
# The build runs the analysers, with warnings as errors; this is the rest of what dotnet format looks at.
nice dotnet format whitespace . --folder --exclude classic --verify-no-changes && nice dotnet format style ActorCluster.sln --no-restore --verify-no-changes --diagnostics IMPORTS &
format=$!
beside='^(persist.*|ask-remote|rooms|expiry|restore|placement|presence|jobs|schedules)$'
{ smoke $(grep -Ev "$beside" <<<"$rows") & smoke $(grep -E "$beside" <<<"$rows"); wait; } | tee "$log"
wait $format || fail "run: dotnet format ActorCluster.sln"
runs=$(grep -c '^bench .* runs$' "$log")
passed=$((passed + runs)) failed=$((failed + $(wc -w <<<"$rows") - runs))

for project in tests/*/*.csproj; do
  name=$(basename "$project" .csproj)
  if [ "$name$media" = Cluster.Media.Testsno ]; then
    say "$name: left out, by --without-media"
    continue
  fi
  say "$name"
  run_tests "$name"
  count_tests "$name"
done
finish
