#!/usr/bin/env bash
# Writes the stores of a release anew: its own sample server, built from its commit, fills them. Needs PostgreSQL's programs.
# ./make-stores.sh COMMIT [PROJECT]: the sample's folder in that commit, src/Cluster.Sample by default.
set -eu
here=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd)
root=$(dirname -- "$here")
commit=$(git -C "$root" rev-parse --short=7 "${1:-d2c69cd}^{commit}")
project=${2:-src/Cluster.Sample}
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1

build=$(mktemp -d)
trap 'rm -rf "$build"' EXIT
"$root/build/unpack.sh" "$commit" "$build"
dotnet build "$build/$project" -c Release -v quiet --nologo
dotnet build "$here/Programs" -c Release -v quiet --nologo
dotnet "$here/Programs/bin/Release/net11.0/Promise.Programs.dll" write-stores "$build/$project/bin/Release/net11.0/Cluster.Sample.dll" "$here/stores/$commit"
du -ah "$here/stores/$commit"
