#!/usr/bin/env bash
# Builds the sample server and the tool of a released commit, once, and prints the folder of that checkout.
# Needs the repository's history.
# ./build-release.sh COMMIT
set -eu
here=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd)
checkout=${TMPDIR:-/tmp}/actorcluster-release-$(id -u)-$1
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1

if [ ! -O "$checkout/built" ]; then
  rm -rf "$checkout"
  mkdir -m 755 "$checkout"
  "$here/../../build/unpack.sh" "$1" "$checkout"
  for project in Sample Cli; do
    RunAnalyzers=false dotnet build "$checkout/src/Cluster.$project" -c Release -v quiet --nologo -p:EnforceCodeStyleInBuild=false >&2
  done
  touch "$checkout/built"
fi
echo "$checkout"
