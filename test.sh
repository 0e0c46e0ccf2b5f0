#!/usr/bin/env bash
# Builds everything, runs tests, and ends with "N passed, N failed".
#
#   ./test.sh                  The first tier: every package on SQLite. It needs only the .NET 11 SDK. --quick is the same.
#   ./test.sh --system         The system tests: PostgreSQL, browsers, media, balancers, namespaces, the packed examples, real time limits
#                              and the linters. They need Linux and root or sudo. What is missing is installed, after saying so.
#   ./test.sh --all            Both tiers.
#   ./test.sh --without-media  Both tiers, without Janus and browsers. With --system, only that tier.
#   ./test.sh --days-ahead N   Both tiers, or the one named, with the wall clock of every process set forward.
#   ./test.sh --long           What both leave out for time: some failure scenarios, Firefox, simulcast, the template, and every benchmark.
#   ./test.sh --model          The model-based tests at full size: 2,000 sequences on SQLite, 200 on PostgreSQL, and 200 of the browser's store.
#   ./test.sh --model-faults   Plants each fault of tests/model-faults/ in a copy, and says whether the model finds it.
#   ./test.sh --nemesis 5m [--nodes 3] [--seed S] [--scenario NAME] [--existing-cluster akka|store] [--json]
#                              Fault injection on real processes and networks, instead of the tests.
set -u
cd -- "$(dirname -- "${BASH_SOURCE[0]}")" || exit 2
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 DOTNET_CLI_UI_LANGUAGE=en CI=true
export RunAnalyzers=false # They more than double a build. The variable Lint overrides this, and the system tests set it.
export DOTNET_TieredPGO=0 # The SDK's programs end before profiling themselves would pay.
export DOTNET_EnableWriteXorExecute=0 # With it, each method that the JIT compiles costs system calls.
. tests/steps.sh

tier="" media=media ahead=""
while [ $# -gt 0 ] && [ "$tier" != nemesis ]; do
  case $1 in
    --quick) tier=first ;;
    --system | --all | --long | --model | --model-faults | --nemesis) tier=${1#--} ;;
    --without-media) media="" tier=${tier:-all} ;;
    --days-ahead)
      [[ ${2:-} =~ ^[1-9][0-9]{0,3}$ ]] || fail "--days-ahead takes 1 to 9999 days."
      ahead=$2 tier=${tier:-all}
      shift
      ;;
    -h | --help) sed -n '2,/^set /s/^# \{0,1\}//p' test.sh; exit ;;
    *) fail "'$1' is not known; there are --system, --all, --quick, --without-media, --long, --model, --model-faults, --days-ahead and --nemesis." ;;
  esac
  shift
done
command -v dotnet >/dev/null 2>&1 || fail "dotnet is not on the PATH; install the .NET 11 SDK."

prepare_system() { # groups of tests/install.sh
  [ "$(uname)" = Linux ] || fail "these tests need Linux; ./test.sh without arguments runs on any system."
  tests/install.sh "$@" || exit 1
  [ "$(id -u)" != 0 ] || return 0
  echo "Some tests make network namespaces and mount a small disk, by sudo."
  sudo -v || fail "these tests need root or sudo."
  # The tests cannot ask for the password, and sudo would forget it.
  while sleep 60; do sudo -n -v; done >/dev/null 2>&1 &
  background="$background $!"
}

set_clock() { # Only once all is installed and restored: package servers' certificates would seem to have expired.
  [ -n "$ahead" ] && [ -z "${WALL_CLOCK:-}" ] || return 0
  "$(command -v cc || echo tcc)" -shared -fPIC -nostdlib -w -o "$logs/clock.so" tests/Cluster.MultiNode.Tests/Nemesis/wallclock.c ||
    fail "the clock's library does not compile."
  perl -e 'print pack "q", $ARGV[0] * 86400' "$ahead" >"$logs/clock"
  chmod a+rx "$logs" "$logs"/clock*
  export LD_PRELOAD="$logs/clock.so" WALL_CLOCK="$logs/clock"
  say "It is now $(date +%F)"
}

# Most tests wait for timers and processes much of the time, so the projects run side by side.
first_tier() {
  local name core others
  say "The first tier's tests"
  use_memory_for_files
  start_tests Core Needs=None 5 &
  core=$!
  for name in Gateway MultiNode; do start_tests $name Needs=None 2; done &
  others=$!
  for name in Design Client SignalR; do start_tests $name Needs=None 2; done
  wait $core $others
  for name in Design Client SignalR Gateway Core MultiNode; do count_tests $name; done
}

system_tier() {
  local browser=--without-browser system='Needs!=None&Duration!=long' lint
  [ -z "$media" ] || browser=""
  say "Precompile"
  tests/precompile.sh || fail "our assemblies could not be precompiled."
  say "The browser SDK"
  run_script tests/browser/run.sh $browser
  set_clock
  say "The data of all releases"
  run_script tests/releases/run.sh
  say "The README's server and the examples, from the packages"
  run_script tests/packages/run.sh $browser
  say "One benchmark, once and small; --long runs all"
  run_benches feed

  # The linters get the time in which the tests wait. Linux first shares the cores among sessions, and PostgreSQL and Chromium
  # have their own. So the linters' whole session must be nice.
  setsid --wait bash -c '[ ! -e /proc/self/autogroup ] || echo 19 >/proc/self/autogroup; exec nice -n 19 tests/lint.sh' >"$logs/lint" 2>&1 &
  lint=$! background="$background $!"
  # MultiNode runs one test at a time, and takes longer than all the others.
  say "The projects' system tests"
  for name in Core Gateway Client Providers; do start_tests $name "$system"; done &
  local others=$!
  start_tests MultiNode "$system"
  wait $others
  for name in Client Providers Gateway Core MultiNode; do count_tests $name; done
  if [ -n "$media" ]; then run_tests Media "$system"; else say "Cluster.Media.Tests: left out, by --without-media"; fi
  say "The linters"
  wait $lint
  background=${background% "$lint"}
  grep -av '^ok ' "$logs/lint"
  count_script tests/lint.sh "$logs/lint"
}

case ${tier:-first} in
  first)
    build tests/first-tier.slnf
    set_clock
    first_tier
    finish "Left to ./test.sh --system: PostgreSQL, browsers, media, balancers, namespaces, signals, released builds' data and programs,
the packed examples, real time limits, and the linters."
    ;;
  system | all)
    prepare_system faults system s3 upgrade $media
    export Lint=true
    build ActorCluster.sln
    unset Lint
    system_tier
    [ "$tier" = system ] || first_tier
    finish
    ;;
  long)
    minutes_max=90
    prepare_system faults system long s3 upgrade media kubernetes
    build ActorCluster.sln
    for name in Client Gateway Core MultiNode Media; do run_tests $name Duration=long; done
    say "The README in a fresh clone, the template, Aspire and Blazor WebAssembly"
    run_script tests/packages/run.sh --long
    say "A removal of 10,000 messages, while a node is killed"
    run_script tests/browser/run.sh --long
    say "The Helm chart, on a Kubernetes API server"
    run_script tests/helm.sh
    say "Every benchmark, once and small"
    rows=$($bench list) && [ -n "$rows" ] || fail "the bench does not list its rows."
    run_benches $rows
    finish
    ;;
  model)
    . tests/model.sh
    check_model
    finish
    ;;
  model-faults)
    . tests/model.sh
    check_model_faults
    finish
    ;;
  nemesis)
    if [[ " $* " = *" --scenario cells "* ]]; then # It runs the example, from the packages.
      prepare_system faults system media >&2
      dotnet build ActorCluster.sln -c Release -v quiet --nologo >&2 || fail "the build failed."
      tests/packages/run.sh --long cells | grep '^{'
      exit "${PIPESTATUS[0]}"
    fi
    prepare_system faults $([[ " $* " != *" replicas "* ]] || echo kubernetes) >&2
    dotnet build tests/Cluster.MultiNode.Tests -c Release -v quiet --nologo >&2 || fail "the build failed."
    dotnet tests/Cluster.MultiNode.Tests/bin/Release/net11.0/Cluster.MultiNode.Tests.dll nemesis "$@"
    ;;
esac
