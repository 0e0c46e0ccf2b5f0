#!/usr/bin/env bash
# Records a release of the engine on Akka.NET into releases/COMMIT: routes, settings, verbs, databases and backups. Needs PostgreSQL's programs.
# ./record.sh COMMIT
set -eu
here=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd)
commit=$(git -C "$here" rev-parse --short=7 "$1^{commit}")
checkout=$("$here/build-release.sh" "$commit" Cluster.Cli)
dotnet build "$here/Programs" -c Release -v quiet --nologo
mkdir -p "$here/releases/$commit"
dotnet "$here/Programs/bin/Release/net10.0/Promise.Programs.dll" record "$checkout" "$here/releases/$commit"
du -ah "$here/releases/$commit"
