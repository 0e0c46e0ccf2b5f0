#!/usr/bin/env bash
# Publishes the server of a new project from the template, as its users do, and prints the file for the benchmarks' --server.
# ./template.sh [TREE]. TREE is another checkout. The result is kept in its bench/bin/template.
set -euo pipefail
tree=$(cd -- "${1:-$(dirname -- "${BASH_SOURCE[0]}")/..}" && pwd)
out=$tree/bench/bin/template work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 RunAnalyzers=false NuGetAudit=false
cd "$work"
{
  for name in Gateway AI WebPush Templates Core Runtime; do
    [ -d "$tree/src/Cluster.$name" ] || continue # An older tree lacks some.
    dotnet pack "$tree/src/Cluster.$name" -c Release -o feed -v quiet
  done
  dotnet new install "$work"/feed/ActorCluster.Templates.*.nupkg --debug:custom-hive "$work/hive" >/dev/null
  dotnet new actorcluster -o Chat --feed "$work/feed" --debug:custom-hive "$work/hive" >/dev/null

  # The user's cache may hold an earlier build of this version, so our packages get a cache of their own.
  mkdir installed
  ln -s "${NUGET_PACKAGES:-$HOME/.nuget/packages}"/* installed
  rm -rf installed/actorcluster.* "$out"
  RestorePackagesPath=$work/cache RestoreFallbackFolders=$work/installed dotnet publish Chat/Server -o "$out" -v quiet
} >&2
echo "$out/Server.dll"
