#!/usr/bin/env bash
# Checks the layout of the C# code. The analysers run in the system tests' build. Needs only the .NET SDK, and ends with "N passed, N failed".
set -u
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." || exit 2
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 DOTNET_TieredPGO=0
passed=0 failed=0

check() { # name, command
  if "${@:2}"; then echo "ok $1"; passed=$((passed + 1)); else echo "failed $1"; failed=$((failed + 1)); fi
}

layout() { dotnet tool restore -v quiet >/dev/null && dotnet csharpier check .; }
check "the layout and the order of usings; run: dotnet csharpier format ." layout
check "the patches of tests/model-faults/ still apply" git apply --check --unidiff-zero tests/model-faults/*.patch
in_solution() { ! printf '%s\n' src/*/*.csproj | grep -vxFf <(dotnet sln ActorCluster.sln list); }
check "the solution has each project of src/, or 'dotnet pack' leaves its package out" in_solution

echo "$passed passed, $failed failed"
[ "$failed" = 0 ]
