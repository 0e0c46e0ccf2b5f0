#!/usr/bin/env bash
# Holds this build to what released ones promised, and ends with "N passed, N failed". Needs the .NET 11 SDK, PostgreSQL's programs, Node.js and npm.
# ./run.sh --beside: instead builds each release from the repository's history, and runs it in one cluster with this build.
set -u
here=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd) || exit 2
cd "$here" || exit 2
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1

if ! dotnet build Programs -c Release -v quiet --nologo -p:RestoreLockedMode=true; then
  echo "FAILED  programs written for a released build compile; what the compiler says stands above"
  echo "0 passed, 1 failed"
  exit 1
fi

"$here/../tests/browser/install.sh" || { echo "0 passed, 1 failed"; exit 1; } # The hooks import React.

out=bin/Release/net11.0
classic=$(dirname -- "$here")/classic/src
sample=$classic/Cluster.Sample/$out/Cluster.Sample.dll
successor=$(dirname -- "$here")/src/Cluster.Sample/$out/Cluster.Sample.dll
tool=$(dirname -- "$here")/src/Cluster.Cli/$out/actorcluster.dll
log=$(mktemp -d) || exit 2
trap 'rm -rf "$log"' EXIT

run() {
  timeout --kill-after=10 600 dotnet "Programs/$out/Promise.Programs.dll" "$@"
  code=$?
  # 0 and 1 stand behind the program's own figures.
  [ "$code" -le 1 ] || echo "FAILED  $1: ended with $code"
}

if [ "${1:-}" = --beside ]; then
  for release in releases/*; do
    checkout=$(./build-release.sh "$(basename "$release")" Cluster.Cli) &&
      dotnet "Programs/$out/Promise.Programs.dll" beside "$here/.." "$checkout" "$release" || exit 1
  done
  exit 0
fi

# Before the others, because the classic tool has a short, fixed time limit for connecting to PostgreSQL.
run stores stores "$sample" "$(dirname -- "$tool")/former/ActorCluster.Cli.dll" "$successor" >"$log/stores" 2>&1 &
for release in stores/*/; do run tool "$tool" "$release"; done >"$log/tool" 2>&1
wait

# Side by side: each of them waits much of the time.
run databases "$here/.." releases/* >"$log/databases" 2>&1 &
{
  run surface "$here/.." releases/*
  run api api "Programs/$out" "Server/$out"
  run faults
  run entities
  run own-store
  run chat "$sample"
  run readme-server "$here/Server/$out/Promise.Server.dll"
} >"$log/programs" 2>&1
wait
cat "$log"/*

passed=$(cat "$log"/* | grep -c '^ok ')
failed=$(cat "$log"/* | grep -c '^FAILED ')
echo "$passed passed, $failed failed"
[ "$failed" = 0 ] && [ "$passed" -gt 0 ]
