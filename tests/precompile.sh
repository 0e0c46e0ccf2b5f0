#!/usr/bin/env bash
# Replaces our own assemblies beside the sample, the tool and the tests with precompiled ones, as a published server has them.
# The system tests start hundreds of processes, each of which would JIT-compile them anew. The next build undoes this.
# Needs a Release build of the solution, which also brings the compiler (build/Precompiled.targets).
set -euo pipefail
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.."
out=bin/Release/net11.0 work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

compiler=$(ls -v "${NUGET_PACKAGES:-$HOME/.nuget/packages}"/microsoft.netcore.app.crossgen2.*/11.*/tools/crossgen2 | tail -n 1)
framework() { dotnet --list-runtimes | sed -n "s/^$1 \(11[^ ]*\) \[\(.*\)\]$/\2\/\1/p" | tail -n 1; }
references=(-r "$(framework Microsoft.NETCore.App)/*.dll" -r "$(framework Microsoft.AspNetCore.App)/*.dll" -r "src/Cluster.Sample/$out/*.dll")

for name in Runtime Entities Core Gateway; do
  file=ActorCluster.$name.dll
  "$compiler" -O "${references[@]}" -o "$work/$file" "src/Cluster.$name/$out/$file" >/dev/null
done
for folder in src/Cluster.{Sample,Cli} tests/*.Tests; do
  for file in "$work"/*.dll; do [ ! -e "$folder/$out/${file##*/}" ] || cp "$file" "$folder/$out"; done
done
