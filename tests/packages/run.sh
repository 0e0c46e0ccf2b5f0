#!/usr/bin/env bash
# Runs the README's server as its reader would: once from the packages built here, once from the projects of this clone, outside of it.
# Ends with "N passed, N failed".
set -u
root=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../.." && pwd) || exit 2
work=$(mktemp -d) || exit 2
server=""
trap '[ -z "$server" ] || kill "$server" 2>/dev/null; rm -rf "$work"' EXIT
passed=0 failed=0
unset CI # The reader's project has no lock file.

for project in Runtime Core Gateway Client Testing Cli; do
  dotnet pack "$root/src/Cluster.$project" -c Release --no-build -o "$work/feed" -v quiet --nologo >"$work/pack" 2>&1 || { cat "$work/pack" >&2; echo "packages: Cluster.$project does not pack." >&2; exit 1; }
done
version=$(basename "$work"/feed/ActorCluster.Gateway.*.nupkg .nupkg | sed 's/ActorCluster.Gateway.//')

try() { # name, reference
  local folder="$work/$1" port=$((20000 + RANDOM % 10000)) answer=""
  mkdir "$folder"
  awk '/^```csharp/{on=1; next} /^```/{on=0} on' "$root/README.md" >"$folder/Program.cs"
  cat >"$folder/$1.csproj" <<XML
<Project Sdk="Microsoft.NET.Sdk.Web">
  <PropertyGroup><TargetFramework>net10.0</TargetFramework><Nullable>enable</Nullable><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
  <ItemGroup>$2</ItemGroup>
</Project>
XML
  # Packages of ours come from the folder; a cache of its own, or those of an earlier build would be taken.
  if dotnet build "$folder" -c Release -v quiet --nologo -p:RestoreAdditionalProjectSources="$work/feed" -p:RestorePackagesPath="$work/cache" -p:RestoreFallbackFolders="${NUGET_PACKAGES:-$HOME/.nuget/packages}" >"$folder/build" 2>&1; then
    (cd "$folder" && Cluster__Secret=a-long-random-text Cluster__Store__Sqlite=data/cluster.db exec dotnet "bin/Release/net10.0/$1.dll" --urls "http://localhost:$port") >"$folder/log" 2>&1 &
    server=$!
    for _ in $(seq 150); do
      answer=$(curl -s -X POST "http://localhost:$port/rooms/lobby?text=hello" -d '') && [[ $answer == *'"seq":2'* ]] && break
      sleep 0.2
    done
    kill "$server" 2>/dev/null; wait "$server"; local code=$?
    server=""
    if [[ $answer == *'"seq":2'* ]] && [ "$code" = 0 ]; then passed=$((passed + 1)); return; fi
  fi
  echo "packages: the README's server failed from $1: ${answer:-no answer}, exit code ${code:-none}" >&2
  tail -n 20 "$folder/build" "$folder/log" >&2 2>/dev/null
  failed=$((failed + 1))
}

try FromPackages "<PackageReference Include=\"ActorCluster.Gateway\" Version=\"$version\" />"
try FromProjects "<ProjectReference Include=\"$root/src/Cluster.Gateway/Cluster.Gateway.csproj\" />"
# Akka's durable distributed data fails with any LightningDB but the one that it was built against.
if specs=$(cat "$work"/cache/actorcluster.{runtime,core,gateway}/*/*.nuspec) && [[ $specs != *'id="LightningDB"'* ]]; then
  passed=$((passed + 1))
else
  echo "packages: ours demand a version of LightningDB." >&2
  failed=$((failed + 1))
fi
# The installed tool, on the store that the server has left, and with the former engine's tool in it.
if dotnet tool install ActorCluster.Cli --version "$version" --source "$work/feed" --tool-path "$work/tool" >"$work/said" 2>&1 &&
  export DOTNET_ROOT=${DOTNET_ROOT:-$(dirname "$(readlink -f "$(command -v dotnet)")")} &&
  "$work/tool/actorcluster" check --store "sqlite:$work/FromPackages/data/cluster.db" >"$work/said" 2>&1 && "$work/tool/actorcluster" version --former >"$work/said" 2>&1; then
  passed=$((passed + 1))
else
  echo "packages: the installed tool failed: $(cat "$work/said")" >&2
  failed=$((failed + 1))
fi
echo "$passed passed, $failed failed"
[ "$failed" = 0 ]
