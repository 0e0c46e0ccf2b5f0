#!/usr/bin/env bash
# Writes the pages of docs/reference/ from the code's own documentation. Needs only the .NET SDK.
set -eu
cd -- "$(dirname -- "${BASH_SOURCE[0]}")"
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 RunAnalyzers=false
dotnet run --project tests/Cluster.MultiNode.Tests -c Release -- reference
