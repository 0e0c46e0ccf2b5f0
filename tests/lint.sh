#!/usr/bin/env bash
# Checks the C# code: the analysers, with warnings as errors, and the layout. Needs only the .NET SDK, and ends with "N passed, N failed".
set -u
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." || exit 2
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 DOTNET_TieredPGO=0
export DOTNET_gcServer=0 # On a busy machine, the compiler's collector threads would spin while they wait for each other.
passed=0 failed=0

check() { # name, command
  if "${@:2}"; then echo "ok $1"; passed=$((passed + 1)); else echo "failed $1"; failed=$((failed + 1)); fi
}

# In Debug, so that tests can run from the Release folders meanwhile. With a compiler process of its own, which has this script's priority.
# The former engine is frozen, and is built without analysers whichever project needs it.
analyse() {
  RunAnalyzers=false dotnet build "$1" -c Debug -v quiet --nologo -m:1 -nodeReuse:false -p:Lint=true -p:SharedCompilationId="actorcluster-lint-$(id -u)"
}
check "the analysers" analyse ActorCluster.sln
check "the analysers on promise/" analyse promise/Programs
layout() { dotnet tool restore -v quiet >/dev/null && dotnet csharpier check .; }
check "the layout and the order of usings; run: dotnet csharpier format ." layout
check "the layout of promise/; run: dotnet format whitespace promise --folder" \
  dotnet format whitespace promise --folder --verify-no-changes
check "the patches of tests/model-faults/ still apply" git apply --check --unidiff-zero tests/model-faults/*.patch

echo "$passed passed, $failed failed"
[ "$failed" = 0 ]
