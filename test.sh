#!/usr/bin/env bash
# Builds everything, checks the formatting, runs the tests, and ends with "N passed, N failed". Needs the .NET 10 SDK; installs the rest.
# ./test.sh --quick: only the tests that need no browser, balancer, other outside program, mount, namespace or idle cores. Installs nothing.
# ./test.sh --days-ahead 730 [other arguments]: the same with the wall clock of every process set forward.
# ./test.sh --without-media: leaves out the tests with a real media server and browsers, and does not install these.
# ./test.sh --long: only what ./test.sh leaves out for time: some failure scenarios, Firefox, simulcast, and every benchmark once and small.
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
  grep -a -A6 '^  \(Failed\|Skipped\) ' "$log.$1" >>"$log.failures"
  if ! grep -aq '^Test Run Successful' "$log.$1" && [ "$f" = 0 ]; then echo "test: $1 did not end as it should." >&2; failed=$((failed + 1)); fi
}
finish() {
  # Once more, because a long log may be cut at its beginning.
  if [ -s "$log.failures" ]; then say "Failures"; cut -c1-300 "$log.failures" | head -n 100; fi
  say "Done"
  echo "$passed passed, $failed failed"
  [ "$failed" = 0 ] && [ "$passed" -gt 0 ]
  exit
}

self_contained_tests() {
  say "Tests that need no outside program, in two processes at once: a third would overload two cores"
  run_tests Cluster.MultiNode.Tests --filter 'Needs!=root&Needs!=program&Needs!=cores&Duration!=long' &
  for name in Client Core Gateway SignalR; do run_tests "Cluster.$name.Tests"; done
  wait
  for name in Client Core Gateway SignalR MultiNode; do count_tests "Cluster.$name.Tests"; done
}
script() { # a script that ends with "N passed, N failed", and its arguments
  "$@" 2>&1 | tee "$log" | grep -v '^ok '
  read -r p f < <(sed -n '$s/^\([0-9]*\) passed, \([0-9]*\) failed$/\1 \2/p' "$log")
  [ -n "${f:-}" ] || echo "test: $1 did not end as it should." >&2
  [ "${f:-1}" = 0 ] || { echo "$1:" && grep -av '^ok ' "$log" | tail -n 15; } >>"$log.failures"
  passed=$((passed + ${p:-0})) failed=$((failed + ${f:-1}))
}
benches() { # rows
  local line row
  for row; do
    line=$(timeout --kill-after=5 180 $bench "$row" --seconds 1 --runs 1 --rooms 20 --nodes 2 --connections 1000 --messages 20000 --json 2>"$log" | tail -n 1)
    if [[ $line == "{\"bench\":\"$row\",\"value\":"[0-9]* ]]; then
      echo "bench $row runs"
      passed=$((passed + 1))
    else
      echo "test: bench $row failed: $line"
      cat "$log"
      failed=$((failed + 1))
    fi
  done
}
bench="dotnet bench/Cluster.Bench/bin/Release/net10.0/Cluster.Bench.dll"

if [ "$*" = --quick ]; then
  build
  self_contained_tests
  finish
fi

install() { # what, package, why, options of apt-get
  say "Installing $1: $3"
  if [ "$(id -u)" = 0 ]; then as_root=""; elif command -v sudo >/dev/null 2>&1; then as_root="sudo"; else fail "$1 is missing; install it: apt-get install $2"; fi
  # These packages would start a server of their own; the tests start theirs.
  case $2 in haproxy | nginx | redis-server | pgbouncer | coturn | prometheus)
    echo "Its service stays off: systemctl unmask $2"
    $as_root mkdir -p /etc/systemd/system && $as_root ln -s /dev/null "/etc/systemd/system/$2.service" ;;
  esac
  $as_root apt-get update -qq && $as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq "${@:4}" "$2" >/dev/null || fail "$1 could not be installed; install it: apt-get install $2"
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

if [ "$*" = --long ]; then
  command -v redis-server >/dev/null 2>&1 || install Redis redis-server "chat is measured beside SignalR over it"
  command -v turnserver >/dev/null 2>&1 || install coturn coturn "browsers reach a conference through it"
  command -v firefox-esr >/dev/null 2>&1 || install Firefox firefox-esr "it meets Chromium in a conference"
  tests/media-tools.sh || fail "Janus or Chromium could not be installed."
  build
  for name in MultiNode Media; do
    run_tests "Cluster.$name.Tests" --filter Duration=long
    count_tests "Cluster.$name.Tests"
  done
  rows=$($bench list) && [ -n "$rows" ] || fail "the bench does not list its rows."
  benches $rows
  finish
fi

media=yes browser=""
if [ "${1:-}" = --without-media ]; then media=no browser=--without-browser; shift; fi
[ $# = 0 ] || fail "'$1' is not known; there are --quick, --without-media, --long, --days-ahead and --nemesis."

install_programs() {
  for balancer in haproxy nginx; do
    PATH=$PATH:/usr/sbin command -v $balancer >/dev/null 2>&1 || install $balancer $balancer "its file in deploy/ is run before three nodes"
  done
  [ -x /usr/sbin/pgbouncer ] || install PgBouncer pgbouncer "nodes are run through it"
  command -v turnserver >/dev/null 2>&1 || install coturn coturn "it must take the credentials that browsers get"
  command -v promtool >/dev/null 2>&1 || install Prometheus prometheus "it reads /metrics and the alert rules" --no-install-recommends
  command -v npm >/dev/null 2>&1 || install npm npm "it packs the browser SDK, and installs the tools that check it"
  [ $media = yes ] || return 0
  say "Janus and Chromium, where they are missing: conferences are held in browsers"
  tests/media-tools.sh || fail "Janus or Chromium could not be installed; ./test.sh --without-media does without."
}
# Beside the build, unless sudo may ask for a password.
installing=""
if [ "$(id -u)" = 0 ]; then
  (trap - EXIT; install_programs) &
  installing=$!
else
  install_programs
fi

# The former engine is frozen: its own tests run only where it differs from the tree that passed them last.
classic=$(git rev-parse -q --verify HEAD:classic 2>/dev/null || echo unknown)
if [ "$classic" != "$(cat classic.passed 2>/dev/null)" ] || ! git diff --quiet HEAD -- classic 2>/dev/null; then
  [ -z "$installing" ] || wait "$installing" || exit
  installing=""
  say "The former engine has changed: its own tests"
  classic/test.sh || fail "classic/test.sh failed. Once it passes, write its tree to the file beside it: git rev-parse HEAD:classic > classic.passed"
fi

build
[ -z "$installing" ] || wait "$installing" || exit

say "The browser SDK"
script tests/browser/run.sh $browser
set_clock

# The build runs the analysers, with warnings as errors; this is the rest of what dotnet format looks at.
nice dotnet format whitespace . --folder --exclude classic node_modules --verify-no-changes &&
  nice dotnet format style ActorCluster.sln --no-restore --verify-no-changes --diagnostics IMPORTS &
format=$!

say "What released builds promised"
script promise/run.sh

say "The README's server and the examples, from the packages"
script tests/packages/run.sh $browser

say "One benchmark, once and small; --long runs all"
benches feed
wait $format || fail "run: dotnet format ActorCluster.sln"

self_contained_tests

say "Tests with outside programs, mounts and network namespaces, and those that need both cores"
run_tests Cluster.MultiNode.Tests --filter '(Needs=root|Needs=program|Needs=cores)&Duration!=long'
count_tests Cluster.MultiNode.Tests

if [ $media = yes ]; then
  say "Tests with a media server and browsers"
  run_tests Cluster.Media.Tests --filter 'Duration!=long'
  count_tests Cluster.Media.Tests
else
  say "Cluster.Media.Tests: left out, by --without-media"
fi
finish
