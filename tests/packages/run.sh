#!/usr/bin/env bash
# Runs the README's server as its reader would: once from the packages built here, once from the projects of this clone, outside of it.
# Then, from the packages: the manual's examples, a program with the runtime alone, and the folders of examples/.
# ./run.sh --without-browser: leaves out the chats in Chromium. tests/browser/run.sh installs the tools from npm.
# Ends with "N passed, N failed".
set -u
root=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../.." && pwd) || exit 2
work=$(mktemp -d) || exit 2
server="" second=""
trap 'kill $server $second 2>/dev/null; rm -rf "$work"' EXIT
passed=0 failed=0
browser=$([ "${1:-}" = --without-browser ] || echo yes)
unset CI # The reader's project has no lock file.

for project in Runtime Core Gateway SignalR Client Testing Cli; do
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

block() { awk -v start="\`\`\`$1" '$0 == start {on=1; next} on && /^```/{exit} on' "$root/README.md"; }
readme() { # name, reference
  project "$@" && mkdir "$work/$1/wwwroot" && block csharp >"$work/$1/Program.cs" && block html >"$work/$1/wwwroot/index.html"
}
# As on a machine of its own: another home, where the framework keeps its keys, and another folder.
readme_node() { # project, node, URL
  mkdir "$work/$1/$2" && cd "$work/$1/$2" && HOME=$PWD Cluster__Secret=a-long-random-text Cluster__Store__Sqlite=../data/cluster.db \
    exec dotnet "../bin/Release/net10.0/$1.dll" --urls "$3" --Cluster:Node:Name "$2" >"../log.$2" 2>&1
}
token_of() { curl -s "$1/token?user=ann" | sed 's/.*"accessToken":"\([^"]*\)".*/\1/'; }
stop() { kill "$server" && wait "$server" && server=""; }
abandon() { kill $server $second 2>/dev/null; wait; server="" second=""; }

from_packages() {
  local port=$((20000 + RANDOM % 10000)) api="$work/FromPackages/api"
  local one=http://localhost:$port two=http://localhost:$((port + 1))
  readme FromPackages "<PackageReference Include=\"ActorCluster.Gateway\" Version=\"$version\" />" &&
    sed -i 's/AddClusterGateway();/& builder.Services.AddSignalR();/; s/MapClusterApi();/& app.MapClusterHub();/' "$work/FromPackages/Program.cs" &&
    build "$work/FromPackages" || return
  readme_node FromPackages one "$one" &
  server=$!
  answers '"ready"' "$one/health/ready" || return
  readme_node FromPackages two "$two" &
  second=$!
  mkdir "$api" && ln -s "$root/node_modules" "$api" && cp "$root/tests/packages/api.mjs" "$api" || return
  (cd "$api" && node_modules/.bin/openapi-typescript "$one/api/chat/openapi.json" -o api.d.ts >/dev/null &&
    node_modules/.bin/tsc --noEmit --checkJs --strict --skipLibCheck --target es2022 --module nodenext api.mjs) >&2 || return
  answers '"ready"' "$two/health/ready" && timeout 60 node "$api/api.mjs" "$one" "$two" || return
  timeout 60 node "$root/tests/packages/hubs.mjs" rooms "$one" "$two" || return
  if [ -n "$browser" ]; then timeout 120 node "$root/tests/packages/pages.mjs" readme "$one" $server || return; else stop || return; fi
  server=$second second="" && stop
}
from_packages
count "the README's server failed from the packages." "$work"/FromPackages/{build,log.one,log.two}
abandon
read -r csharp html <<<"$(block csharp | wc -l) $(block html | wc -l)"
echo "The README's chat: $csharp lines of C#, $html of HTML."
[ "$csharp" -le 25 ] && [ "$html" -le 5 ]
count "the README's chat is longer than 25 lines of C# and 5 of HTML." /dev/null

from_projects() {
  local url=http://localhost:$((20000 + RANDOM % 10000))
  readme FromProjects "<ProjectReference Include=\"$root/src/Cluster.Gateway/Cluster.Gateway.csproj\" />" || return
  dotnet build "$work/FromProjects" -c Release -v quiet --nologo >"$work/FromProjects/build" 2>&1 || return
  readme_node FromProjects one "$url" &
  server=$!
  answers '"ready"' "$url/health/ready" && answers 'customElements' "$url/_content/ActorCluster.Gateway/actor-cluster-room.js" &&
    answers '"seq":1' -X PUT -H "Authorization: Bearer $(token_of "$url")" "$url/api/chat/rooms/lobby/members/me" && stop
}
from_projects
count "the README's server failed from the projects." "$work"/FromProjects/{build,log.one}
abandon

usings() { printf '<Using Include="%s" />' "$@"; }
project Manual "<PackageReference Include=\"ActorCluster.Gateway\" Version=\"$version\" />
  <PackageReference Include=\"ActorCluster.SignalR\" Version=\"$version\" />
  <PackageReference Include=\"Akka.Persistence.Sql.Hosting\" Version=\"1.5.70\" />
  $(usings ActorCluster.{ChatRooms,Conferences,Controller,Feed,Gateway,Hosting,Jobs,Presence,SignalR,Users} Akka.{Actor,Cluster.Hosting,Cluster.Sharding,Hosting} \
    Akka.{Persistence.Sql.Hosting,Remote.Hosting} Microsoft.AspNetCore.SignalR System.Security.Claims System.Text.Json)"
awk -v to="$work/Manual" -f "$root/tests/packages/snippets.awk" "$root"/README.md \
  "$root"/docs/{getting-started,existing-cluster,guide,controllers,users,custom-data,filters,feed,http-api,signalr,signalr-rooms,search,user-data,conferences}.md &&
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
abandon

example() { # folder, assembly, URL, further arguments
  cp -r "$root/examples/$1" "$work/example-$1" && build "$work/example-$1" || return
  (cd "$work/example-$1" && exec dotnet "bin/Release/net10.0/$2.dll" --urls "${@:3}" >log 2>&1) &
  server=$!
  answers '"ready"' "$3/health/ready"
}
url=http://localhost:$((20000 + RANDOM % 10000))
example shop Shop "$url" && answers Espresso -d '' -H "Authorization: Bearer $(curl -s "$url/token?user=c-42")" "$url/orders" &&
  { [ -z "$browser" ] || timeout 120 node "$root/tests/packages/pages.mjs" shop "$url"; } && ! grep -a eyJ "$work/example-shop/log" && stop
count "examples/shop failed." "$work"/example-shop/{build,log}
abandon

# The commands of its README, as they stand.
moderation() {
  local host=localhost:$((20000 + RANDOM % 10000)) said
  example moderation Moderation "http://$host" --Cluster:Webhooks:archive:Url "http://$host/webhook" || return
  said=$(awk '/^```sh/{on=1; next} /^```/{on=0} on' "$root/examples/moderation/README.md" | sed "s/localhost:8080/$host/" | bash 2>/dev/null)
  [[ $said == *'Links are not allowed here.'* ]] && answers '["ann: pay with [card number]","ann: !rules",": No links, no card numbers."]' "$host/archive" &&
    answers 401 -o /dev/null -w '%{http_code}' -d '{}' "$host/webhook" && stop
}
moderation
count "examples/moderation failed." "$work"/example-moderation/{build,log}
abandon

signalr() {
  local port=$((20000 + RANDOM % 10000))
  local one=http://localhost:$port two=http://localhost:$((port + 1)) seed=$((port + 2))
  cp -r "$root/examples/signalr" "$work/online" && build "$work/online" || return
  [ "$(grep -o 'dependency id="[^"]*"' "$work"/cache/actorcluster.signalr/*/*.nuspec | cut -d'"' -f2 | sort -u | xargs)" = "Akka.Cluster Akka.Hosting" ] || return
  (cd "$work/online" && exec dotnet bin/Release/net10.0/Online.dll --urls "$one" --Seed $seed) >"$work/online/log1" 2>&1 &
  server=$!
  answers 'Who is online' "$one" || return
  (cd "$work/online" && exec dotnet bin/Release/net10.0/Online.dll --urls "$two" --Seed $seed --Port $((port + 3))) >"$work/online/log2" 2>&1 &
  second=$!
  answers 'Who is online' "$two" && timeout 90 node "$root/tests/packages/hubs.mjs" backplane "$one" "$two" &&
    { [ -z "$browser" ] || timeout 120 node "$root/tests/packages/pages.mjs" online "$one" $second "$two"; }
}
signalr
count "examples/signalr failed, or its package depends on more than Akka.Cluster and Akka.Hosting." "$work"/online/{build,log1,log2}
abandon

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
