#!/usr/bin/env bash
# Unpacks an earlier commit into an empty folder, so that it builds with this tree's SDK and runs on this tree's .NET.
# Its code and the versions of its packages stay as they were. Needs the repository's history.
# ./unpack.sh COMMIT FOLDER
set -euo pipefail
root=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." && pwd)
framework() { sed -n 's|.*<TargetFramework>\(.*\)</TargetFramework>.*|\1|p' "$1/Directory.Build.props"; }

git -C "$root" archive "$1" | tar -x -C "$2"
theirs=$(framework "$2") ours=$(framework "$root")
[ "$theirs" != "$ours" ] || exit 0
cp "$root/global.json" "$2"
# Lock files name the framework, and a newer compiler has new warnings.
find "$2" -name packages.lock.json -delete
find "$2" \( -name '*.props' -o -name '*.csproj' \) -exec perl -pi -e "s/\\Q$theirs/$ours/g; s/(?<=<TreatWarningsAsErrors>)true/false/" {} +
