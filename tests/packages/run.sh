#!/usr/bin/env bash
# Runs the README's server as its reader would: once from the packages built here, once from the projects of this clone, outside of it.
# Then, from the packages: the manual's examples, a program with the runtime alone, and examples/existing-cluster.
# Ends with "N passed, N failed".
set -u
root=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../.." && pwd) || exit 2
work=$(mktemp -d) || exit 2
server="" second=""
trap 'kill $server $second 2>/dev/null; rm -rf "$work"' EXIT
passed=0 failed=0
unset CI # The reader's project has no lock file.

for project in Runtime Core Gateway Client Testing Cli; do
  dotnet pack "$root/src/Cluster.$project" -c Release --no-build -o "$work/feed" -v quiet --nologo >"$work/pack" 2>&1 || { cat "$work/pack" >&2; echo "packages: Cluster.$project does not pack." >&2; exit 1; }
done
version=$(basename "$work"/feed/ActorCluster.Gateway.*.nupkg .nupkg | sed 's/ActorCluster.Gateway.//')

count() { # what failed, log files; counts the exit code of the command before it
  if [ $? = 0 ]; then passed=$((passed + 1)); return; fi
  echo "packages: $1" >&2
  tail -n 20 "${@:2}" >&2 2>/dev/null
  failed=$((failed + 1))
}
project() { # name, items
  mkdir "$work/$1"
  cat >"$work/$1/$1.csproj" <<XML
<Project Sdk="Microsoft.NET.Sdk.Web">
  <PropertyGroup><TargetFramework>net10.0</TargetFramework><Nullable>enable</Nullable><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
  <ItemGroup>$2</ItemGroup>
</Project>
XML
}
# Packages of ours come from the folder; a cache of its own, or those of an earlier build would be taken.
build() { # folder, further arguments
  dotnet build "$@" -c Release -v quiet --nologo -p:RestoreAdditionalProjectSources="$work/feed" -p:RestorePackagesPath="$work/cache" \
    -p:RestoreFallbackFolders="${NUGET_PACKAGES:-$HOME/.nuget/packages}" >"$1/build" 2>&1
}
answers() { # expected part, arguments of curl; asks again for 30 s
  local until=$((SECONDS + 30))
  while [[ $(curl -s -m 20 "${@:2}") != *"$1"* ]]; do
    [ $SECONDS -lt $until ] || { echo "packages: no '$1' from ${*:2}" >&2; return 1; }
    sleep 0.2
  done
}

try() { # name, reference
  local folder="$work/$1" port=$((20000 + RANDOM % 10000)) answer=""
  project "$@"
  awk '/^```csharp/{on=1; next} on && /^```/{exit} on' "$root/README.md" >"$folder/Program.cs"
  if build "$folder"; then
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

usings() { printf '<Using Include="%s" />' "$@"; }
project Manual "<PackageReference Include=\"ActorCluster.Gateway\" Version=\"$version\" />
  <PackageReference Include=\"Akka.Persistence.Sql.Hosting\" Version=\"1.5.70\" />
  $(usings ActorCluster.{ChatRooms,Conferences,Controller,Gateway,Hosting,Jobs,Presence} Akka.{Actor,Cluster.Hosting,Cluster.Sharding,Hosting} \
    Akka.{Persistence.Sql.Hosting,Remote.Hosting} System.Security.Claims)"
awk -v to="$work/Manual" -f "$root/tests/packages/snippets.awk" "$root"/README.md "$root"/docs/{getting-started,existing-cluster,guide,controllers}.md &&
  [ -e "$work/Manual/Example10.cs" ] && build "$work/Manual" -p:OutputType=Library
count "an example of the manual does not compile." "$work/Manual/build"

project Runtime "<PackageReference Include=\"ActorCluster.Runtime\" Version=\"$version\" />"
cp "$root/tests/packages/RuntimeOnly.cs" "$work/Runtime"
build "$work/Runtime" && ! grep -iE 'MailKit|Quartz|linq2db|Akka.Persistence.Sql' "$work/Runtime/obj/project.assets.json" >&2 &&
  (cd "$work/Runtime" && timeout 60 dotnet bin/Release/net10.0/Runtime.dll --Cluster:Store:Sqlite=own.db >log 2>&1)
count "a singleton actor does not run with ActorCluster.Runtime alone, or that package brings too much." "$work"/Runtime/{build,log}

existing_cluster() {
  local port=$((20000 + RANDOM % 10000))
  local one=http://localhost:$port two=http://localhost:$((port + 1)) seed=$((port + 2))
  cp -r "$root/examples/existing-cluster" "$work/shop" && build "$work/shop" || return
  (cd "$work/shop" && exec dotnet bin/Release/net10.0/Shop.dll --urls "$one" --Seed $seed --Port $seed) >"$work/shop/log1" 2>&1 &
  server=$!
  answers '"ready"' "$one/health/ready" && answers "term 1 in process $server" "$one/cashier" || return
  (cd "$work/shop" && exec dotnet bin/Release/net10.0/Shop.dll --urls "$two" --Seed $seed --Port $((port + 3))) >"$work/shop/log2" 2>&1 &
  second=$!
  answers '"ready"' "$two/health/ready" && answers '"seq":2' -d '' "$one/rooms/lobby?text=hello" || return
  kill $server && wait $server || return
  answers '"seq":3' -d '' "$two/rooms/lobby?text=again" && answers '"text":"hello"' "$two/rooms/lobby" &&
    answers "term 2 in process $second" "$two/cashier" && kill $second && wait $second && server="" second=""
}
existing_cluster
count "examples/existing-cluster failed." "$work"/shop/{build,log1,log2}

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
