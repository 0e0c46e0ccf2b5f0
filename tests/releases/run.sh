#!/usr/bin/env bash
# Checks that this build opens the data of every release, and offers what the last one did. Ends with "N passed, N failed".
# Needs a Release build of the solution, PostgreSQL's programs, Node.js and npm.
# ./run.sh --beside: instead builds the last two releases from the repository's history, and starts this build beside each.
set -eu
cd -- "$(dirname -- "${BASH_SOURCE[0]}")"
root=$(cd ../.. && pwd)
run() { timeout --kill-after=10 1200 dotnet Checks/bin/Release/net11.0/Releases.Checks.dll "$@"; }

if [ "${1:-}" = --beside ]; then
  last=$(./build-release.sh acea21bf)
  older=$(./build-release.sh 4d68e22b)
  run beside "$root" "$last" "$older"
else
  ../browser/install.sh # The SDK's hooks import React.
  run data "$root"
fi
