#!/usr/bin/env bash
# Builds the sample server of a released commit, once, and prints the folder of that checkout. Needs the repository's history.
# ./build-release.sh COMMIT [PROJECT...]: further projects to build, such as Cluster.Cli.
set -eu
here=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd)
commit=$1
shift
checkout=${TMPDIR:-/tmp}/actorcluster-release-$(id -u)-$commit
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1

if [ ! -O "$checkout/built" ]; then
  rm -rf "$checkout"
  mkdir -m 755 "$checkout"
  "$here/../build/unpack.sh" "$commit" "$checkout"
  set -- Cluster.Sample "$@"
fi
for project; do
  dotnet build "$checkout/src/$project" -c Release -v quiet --nologo -p:RunAnalyzers=false -p:EnforceCodeStyleInBuild=false -p:Precompile=false >&2
done
touch "$checkout/built"
echo "$checkout"
