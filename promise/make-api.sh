#!/usr/bin/env bash
# Lists the public members of a release's packages, built from its commit, into api/COMMIT.
# ./make-api.sh [COMMIT]
set -eu
here=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd)
root=$(dirname -- "$here")
commit=$(git -C "$root" rev-parse --short=7 "${1:-d2c69cd}^{commit}")
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1

build=$(mktemp -d)
trap 'rm -rf "$build"' EXIT
"$root/build/unpack.sh" "$commit" "$build"
dotnet build "$here/Programs" -c Release -v quiet --nologo
for project in $(grep -l '<IsPackable>true' "$build"/src/*/*.csproj | xargs grep -L '<PackAsTool>true'); do
  # With all that it needs beside it, or its members cannot be read.
  dotnet build "$project" -c Release -v quiet --nologo -p:CopyLocalLockFileAssemblies=true
  name=$(sed -n 's|.*<AssemblyName>\(.*\)</AssemblyName>.*|\1|p' "$project")
  dotnet "$here/Programs/bin/Release/net11.0/Promise.Programs.dll" write-api "$here/api/$commit" "$(dirname -- "$project")/bin/Release/net11.0/$name.dll"
done
wc -l "$here/api/$commit"/*
