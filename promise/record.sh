#!/usr/bin/env bash
# Has a release's own build write releases/COMMIT, as README.md describes. Needs PostgreSQL's programs, Node.js and Chromium.
# ./record.sh COMMIT
set -eu
here=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd)
commit=$(git -C "$here" rev-parse --short="${#1}" "$1^{commit}")
release=$here/releases/$commit
if [ -e "$release" ]; then
  echo "record: $release exists, and a release is recorded only once." >&2
  exit 2
fi
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1
checkout=$("$here/build-release.sh" "$commit" Cluster.Cli)
out=bin/Release/net11.0

# Builds a project of this folder against the release's source.
build_there() { # folder, arguments
  mkdir -p "$checkout/promise/$1"
  find "$here/$1" -maxdepth 1 -type f -exec cp {} "$checkout/promise/$1" \;
  dotnet build "$checkout/promise/$1" -c Release -v quiet --nologo -p:RunAnalyzers=false -p:EnforceCodeStyleInBuild=false -p:Precompile=false "${@:2}"
}

record_wire() { # package, the folder of its samples, file
  mkdir -p "$checkout/promise/Wire"
  cp "$here/../tests/Cluster.$1.Tests/$2/WireSamples.cs" "$checkout/promise/Wire"
  build_there Wire "-p:Package=$1"
  dotnet "$checkout/promise/Wire/$out/Cluster.$1.Tests.dll" "$commit" >"$release/$3"
}

mkdir "$release"
trap 'rm -rf "$release"' EXIT
record_wire Core Persistence wire.txt
record_wire SignalR Wire backplane.txt
"$here/../tests/browser/install.sh"
SDK_MODULES=$checkout/src/Cluster.Gateway/wwwroot node "$here/../tests/browser/record-storage.mjs" >"$release/browser-storage.json"
build_there Application
dotnet build "$here/Programs" -c Release -v quiet --nologo
dotnet "$here/Programs/$out/Promise.Programs.dll" record "$checkout" "$release"
trap - EXIT
du -ah "$release"
