#!/usr/bin/env bash
# Has the last release's own build write recorded/COMMIT, as README.md describes. Needs PostgreSQL's programs, Node.js and Chromium.
# ./record.sh COMMIT
set -eu
cd -- "$(dirname -- "${BASH_SOURCE[0]}")"
release=$PWD/recorded/$1
if [ -e "$release" ]; then
  echo "record: $release exists, and a release is recorded only once." >&2
  exit 2
fi
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 RunAnalyzers=false
checkout=$(./build-release.sh "$1")
there=$checkout/tests/releases out=bin/Release/net11.0

# Builds a project of this folder against the release's source.
build_there() { # folder, arguments
  mkdir -p "$there/$1"
  cp Directory.Build.props "$there"
  find "$1" -maxdepth 1 -type f -exec cp {} "$there/$1" \;
  dotnet build "$there/$1" -c Release -v quiet --nologo -p:EnforceCodeStyleInBuild=false "${@:2}"
}

record_wire() { # commit, package, the folder of its samples, file
  mkdir -p "$there/Wire"
  cp "../Cluster.$2.Tests/$3/WireSamples.cs" "$there/Wire"
  build_there Wire "-p:Package=$2"
  dotnet "$there/Wire/$out/Cluster.$2.Tests.dll" "$1" >"$release/$4"
}

mkdir "$release"
trap 'rm -rf "$release"' EXIT
record_wire "$1" Core Persistence wire.txt
record_wire "$1" SignalR Wire backplane.txt
mkdir -p "$there/manual"
../packages/manual.sh "$checkout" "$there/manual"
tar -C "$there/manual" --owner=0 --group=0 -czf "$release/manual.tar.gz" .
../browser/install.sh
ln -sfn "$PWD/../../node_modules" "$checkout/node_modules" # The SDK's hooks import React.
SDK_MODULES=$checkout/src/Cluster.Gateway/wwwroot node ../browser/record-storage.mjs >"$release/browser-storage.json"
build_there Application
dotnet build Checks -c Release -v quiet --nologo
dotnet "Checks/$out/Releases.Checks.dll" record "$checkout"
trap - EXIT
du -ah "$release"
