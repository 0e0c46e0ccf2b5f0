#!/usr/bin/env bash
# Runs the server of docs/getting-started.md as its reader would: from the packages built here, and from the projects of this clone.
# Then, from the packages: the template, the manual's examples, programs without chat, and the folders of examples/.
# ./run.sh --without-browser: leaves out the chats in Chromium.
# ./run.sh --long [CHECK...]: instead, the checks that take minutes: the README in a fresh clone, production, Aspire, Blazor
#   WebAssembly, and the cells under faults.
# Needs a Release build of the solution. Ends with "N passed, N failed".
set -u
root=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../.." && pwd) || exit 2
here=$root/tests/packages manual=$root/docs/getting-started.md
work=$(mktemp -d) || exit 2
stop_jobs() { kill $(jobs -p) 2>/dev/null; wait; }
trap 'stop_jobs; rm -rf "$work"' EXIT
browser=$([ "${1:-}" = --without-browser ] || echo yes)
is_long=$([ "${1:-}" != --long ] || echo yes) only=${*:2}
"$root/tests/browser/install.sh" || exit 1
unset CI # The reader's project has no lock file.
cd "$work" && mkdir readers installed || exit 2

# One MSBuild run for many projects saves its start and a restore for each.
solution() { # name, project files
  local number=0 file
  for file in "${@:2}"; do echo "<Folder Name=\"/$((++number))/\"><Project Path=\"$file\" /></Folder>"; done |
    sed '1i<Solution>' | sed '$a</Solution>' >"$1.slnx"
}
project() { # folder, items, SDK, framework
  mkdir "$1" && cat >"$1/${1##*/}.csproj" <<XML
<Project Sdk="${3:-Microsoft.NET.Sdk.Web}">
  <PropertyGroup><TargetFramework>${4:-net11.0}</TargetFramework><Nullable>enable</Nullable><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
  <ItemGroup>$2</ItemGroup>
</Project>
XML
}
ours() { printf "<PackageReference Include=\"ActorCluster.%s\" Version=\"$version\" />" "$@"; }
block() { awk -v start="\`\`\`$1" '$0 == start {on=1; next} on && /^```/{exit} on' "$2"; }
readme() { # folder, reference
  project "$@" && mkdir "$1/wwwroot" && block csharp "$manual" >"$1/Program.cs" && block html "$manual" >"$1/wwwroot/index.html"
}
build() { dotnet build "$@" -c Release -v quiet --nologo; }

solution packed "$root"/src/Cluster.{Runtime,Entities,Core,Gateway,SignalR,Client,Testing,Files.S3,AI,WebPush,Templates,Cli}/*.csproj
dotnet pack packed.slnx -c Release --no-build -o feed -v quiet --nologo -warnaserror >pack 2>&1 ||
  { cat pack >&2; echo "packages: the projects do not pack without a warning." >&2; exit 1; }
version=$(basename feed/ActorCluster.Gateway.*.nupkg .nupkg | sed 's/ActorCluster.Gateway.//')

# Our packages come from the feed into a cache of their own. Of the user's cache, those of an earlier build must not be taken.
ln -s "${NUGET_PACKAGES:-$HOME/.nuget/packages}"/* installed && rm -f installed/actorcluster.*
cat >readers/Directory.Build.props <<XML
<Project>
  <PropertyGroup>
    <RestoreAdditionalProjectSources>$work/feed</RestoreAdditionalProjectSources>
    <RestorePackagesPath>$work/cache</RestorePackagesPath>
    <RestoreFallbackFolders>$work/installed</RestoreFallbackFolders>
    <NuGetAudit>false</NuGetAudit>
  </PropertyGroup>
</Project>
XML

readme FromProjects "<ProjectReference Include=\"$root/src/Cluster.Gateway/Cluster.Gateway.csproj\" />"
sed -i 's|<Nullable>|<BuildProjectReferences>false</BuildProjectReferences>&|' FromProjects/*.csproj # They are built, perhaps with Lint.
readme readers/FromPackages "$(ours Gateway)"
sed -i 's/PersistKeysToCluster();/& builder.Services.AddSignalR();/; s/MapClusterApi();/& app.MapClusterHub();/' readers/FromPackages/Program.cs
project readers/Runtime "$(ours Runtime)"
cp "$here/RuntimeOnly.cs" readers/Runtime
project readers/Counters "$(ours Entities)"
block csharp "$root/docs/without-chat.md" >readers/Counters/Program.cs
# The examples of this manual, and those of the last release's, which must go on compiling.
for name in Manual Released; do
  project readers/$name "$(ours Gateway SignalR Files.S3 AI Client WebPush)
    <PackageReference Include=\"Microsoft.Extensions.AI.OpenAI\" Version=\"11.1.0\" />
    <PackageReference Include=\"Akka.Persistence.Sql.Hosting\" Version=\"1.5.70\" />
    <PackageReference Include=\"OpenTelemetry.Extensions.Hosting\" Version=\"1.22.0\" />
    <PackageReference Include=\"OpenTelemetry.Exporter.Prometheus.AspNetCore\" Version=\"1.20.1-beta.1\" />
    $(printf '<PackageReference Include="Microsoft.%s" Version="11.0.1" />' AspNetCore.{Mvc.Testing,OpenApi})
    <PackageReference Include=\"Npgsql.EntityFrameworkCore.PostgreSQL\" Version=\"11.0.0\" />
    <PackageReference Include=\"Microsoft.EntityFrameworkCore.Sqlite\" Version=\"11.0.1\" />"
done
"$here/manual.sh" "$root" readers/Manual
tar -C readers/Released -xzf "$root"/tests/releases/recorded/*/manual.tar.gz
for example in auction cells existing-cluster moderation orders shop signalr; do
  mkdir "readers/$example" && tar -C "$root/examples/$example" --exclude bin --exclude obj --exclude data -c . | tar -C "readers/$example" -x
done

# A project that does not build fails its own check, which finds no assembly.
solution readers readers/*/*.csproj readers/{auction,cells,orders}/*/*.csproj FromProjects/*.csproj
[ -n "$is_long" ] || build readers.slnx -p:ShouldUnsetParentConfigurationAndPlatform=false -clp:ErrorsOnly >build 2>&1 || cat build >&2
out=bin/Release/net11.0
# The programs below run for seconds, so profiling themselves and spinning would only take the cores from each other.
export DOTNET_TieredPGO=0 DOTNET_ThreadPool_UnfairSemaphoreSpinLimit=0

answers() { # expected part, arguments of curl; asks again for 30 s
  local until=$((SECONDS + 30))
  while [[ $(curl -s -m 20 "${@:2}") != *"$1"* ]]; do
    [ $SECONDS -lt $until ] || { echo "no '$1' from ${*:2}"; return 1; }
    sleep 0.2
  done
}
# Sets the URLs one and two, and the ports seed and link. They are reserved until the check ends.
reserve_ports() {
  coproc node "$here/ports.mjs" 4
  read -r one two seed link <&"${COPROC[0]}" && one=http://127.0.0.1:$one two=http://127.0.0.1:$two
}
# Starts a program of the current folder; $! is its process.
serve() { # assembly, name of its log, URL, further arguments
  [ -e "$out/$1.dll" ] || return
  dotnet "$out/$1.dll" --urls "${@:3}" >"log.$2" 2>&1 &
}
# As on a machine of its own: another home, where the framework keeps its keys, and another folder.
readme_node() { # assembly, node, URL
  [ -e "$out/$1.dll" ] && mkdir "$2" || return
  (cd "$2" && HOME=$PWD ASPNETCORE_ENVIRONMENT=Development Cluster__Secret=only-for-a-trial Cluster__Store__Sqlite=../data/cluster.db \
    exec dotnet "../$out/$1.dll" --urls "$3" --Cluster:Node:Name "$2") >"log.$2" 2>&1 &
}
stop() { kill "$1" && wait "$1"; }
in_browser() { [ -z "$browser" ] || timeout 120 node "$here/pages.mjs" "$@"; }

from_packages() {
  export Cluster__Inbox__Receipts=true Cluster__Inbox__ClientsDeleteRooms=true Cluster__Inbox__Reports=true
  reserve_ports && readme_node FromPackages one "$one" && first=$! && answers '"ready"' "$one/health/ready" || return
  readme_node FromPackages two "$two" && second=$! || return
  mkdir api && ln -s "$root/node_modules" api && cp "$here/api.mjs" api || return
  (cd api && node_modules/.bin/openapi-typescript "$one/api/chat/openapi.json" -o api.d.ts &&
    node_modules/typescript-7/bin/tsc --noEmit --checkJs --strict --skipLibCheck --types node --target es2022 --module nodenext api.mjs) || return
  answers '"ready"' "$two/health/ready" && timeout 60 node api/api.mjs "$one" "$two" || return
  timeout 60 node "$here/hubs.mjs" rooms "$one" "$two" || return
  if [ -n "$browser" ]; then in_browser readme "$one" $first; else stop $first; fi && stop $second
}

from_projects() {
  reserve_ports && readme_node FromProjects one "$one" && first=$! && answers '"ready"' "$one/health/ready" || return
  token=$(curl -s "$one/token?user=ann" | sed 's/.*"accessToken":"\([^"]*\)".*/\1/')
  answers 'customElements' "$one/_content/ActorCluster.Gateway/actor-cluster-room.js" &&
    answers 'Cache-Control: no-cache' -I "$one/_content/ActorCluster.Gateway/actor-cluster-room.js" &&
    answers '"seq":1' -X PUT -H "Authorization: Bearer $token" "$one/api/chat/rooms/lobby/members/me" && stop $first
}

# A project of the template has a Directory.Build.props of its own, so the environment says where packages are kept.
use_own_cache() { export RestorePackagesPath=$work/cache RestoreFallbackFolders=$work/installed NuGetAudit=false; }
from_template() { # options
  use_own_cache
  dotnet new install "$work"/feed/ActorCluster.Templates.*.nupkg --debug:custom-hive "$PWD/hive" &&
    dotnet new actorcluster -o My.Chat --feed "$work/feed" "$@" --debug:custom-hive "$PWD/hive" && reserve_ports
}
on_template() {
  [ -z "$browser" ] || ADMIN_CODE=$(sed -n 's/.*Register?code=//p' log.* | head -1) timeout 240 node "$here/template.mjs" "$@"
}
await_start() { for _ in {1..10}; do answers "$@" && return; done; return 1; }

template() {
  from_template && [ ! -e My.Chat/AppHost ] && cp "$here/ReadmeSqlTests.cs" My.Chat/Tests || return
  dotnet new actorcluster -o 'Q&A @home' --debug:custom-hive "$PWD/hive" || return
  grep -F 'Q&amp;A &#64;home</title>' 'Q&A @home/Server/Pages/Shared/_Layout.cshtml' || return
  node -e 'process.exit(JSON.parse(fs.readFileSync(0)).name === "Q&A @home" ? 0 : 1)' <'Q&A @home/Server/wwwroot/app.webmanifest' || return
  dotnet build My.Chat -p:WarningsAsErrors=nullable -v quiet --nologo || return
  dotnet run --no-build --project My.Chat/Server -- --urls "$one" >log.server 2>&1 &
  server=$!
  answers Healthy "$one/health" && on_template "$one" && stop $server || return
  said=$(timeout 240 dotnet test My.Chat --no-build 2>&1) && [[ $said =~ Passed:\ +13, ]] || { echo "$said"; return 1; }
}

start_postgres() { # on the port link
  local programs=(/usr/lib/postgresql/*/bin) as_owner=()
  PATH=${programs[-1]}:$PATH:/usr/sbin
  mkdir postgres && chmod a+x "$work" || return
  [ "$(id -u)" != 0 ] || { chown postgres postgres && as_owner=(setpriv --reuid=postgres --regid=postgres --clear-groups); }
  "${as_owner[@]}" initdb -D postgres -U chat -A trust -E UTF8 --no-sync >log.postgres || return
  "${as_owner[@]}" postgres -D postgres -h 127.0.0.1 -p "$link" -k '' >log.postgres 2>&1 &
}

# The published template with the settings of docs/production.md: two nodes on PostgreSQL, behind deploy/nginx.conf under /chat.
production() {
  # Seed data and braces in the model must outlast the second node's start. The seed takes longer than the driver's default timeout.
  local model='builder.Entity<IdentityRole>(role => { role.HasData(new IdentityRole("r") { Id = "1" }); role.Property("Name").HasDefaultValue("{}");'
  model+=' role.Property<string>("Slow").HasDefaultValueSql("pg_sleep(32)::text"); });'
  from_template && sed -i "/base.OnModelCreating/a $model" My.Chat/Server/Accounts.cs || return
  local options=$(sed -n 's#^dotnet publish ../MyChat/Server \(.*\)-o .*#\1#p' "$root/docs/production.md")
  dotnet publish My.Chat/Server $options -o app -v quiet --nologo && start_postgres || return
  local site=https://127.0.0.1:$seed/chat
  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=127.0.0.1 -keyout site.pem -out site.pem 2>/dev/null || return
  { echo "daemon off; pid nginx.pid; events {} http { access_log off; $(printf '%s_temp_path temp; ' client_body proxy fastcgi uwsgi scgi)"
    sed "s#node1:8080#${one#http://}#; s#node2:8080#${two#http://}#; /node3/d; s#listen 443#listen 127.0.0.1:$seed#; s#/etc/actorcluster#$PWD#" \
      "$root/deploy/nginx.conf"
    echo "}"; } >nginx.conf
  nginx -p "$PWD" -c nginx.conf -e log.nginx &

  app/Server >log.unset 2>&1
  [ $? = 64 ] && [ "$(wc -l <log.unset)" = 1 ] || return
  export Cluster__Secret=a-long-random-text Cluster__PublicUrl=$site Cluster__Store__Postgres=postgres://chat@127.0.0.1:$link/postgres
  export ASPNETCORE_FORWARDEDHEADERS_ENABLED=true
  app/Server --urls "$one" --Cluster:Data one >log.one 2>&1 &
  first=$!
  app/Server --urls "$two" --Cluster:Data two >log.two 2>&1 &
  second=$!
  await_start Healthy "$one/health" && answers Healthy "$two/health" && answers 403 -k "$site/health/ready" || return
  # An update of the machine's .NET must take no code from a running node.
  grep -qF "$PWD/app/System.Private.CoreLib.dll" "/proc/$first/maps" || { echo "The node uses the machine's .NET."; return 1; }
  answers 302 -w '%{http_code}' -k "$site?$(printf %06000d 0)" || return # Its header is as long as a large cookie.
  on_template "$site" $first SIGKILL && stop $second
}

# The template's accounts move with a backup from SQLite to PostgreSQL, into the tables that it would have made there.
moved() {
  from_template && dotnet publish My.Chat/Server -p:PublishReadyToRun=false -o app -v quiet --nologo && start_postgres || return
  local tool="dotnet $root/src/Cluster.Cli/$out/actorcluster.dll" url=postgres://chat@127.0.0.1:$link
  export Cluster__Secret=a-long-random-text
  run_on() { env "Cluster__Store__$2" app/Server --urls "$one" --Cluster:Data "$1" >"log.$1" 2>&1 & await_start Healthy "$one/health" && stop $!; }
  schema_of() { pg_dump -s -t 'actorcluster."AspNet"*' -t 'actorcluster."Registration"' "$url/$1" | grep -v restrict | sed 's/character varying([0-9]*)/text/'; }
  run_on sqlite "Sqlite=$PWD/chat.db" || return
  node -e 'new (require("node:sqlite").DatabaseSync)("chat.db").exec(process.argv[1])' "
    INSERT INTO AspNetUsers(Id, UserName, EmailConfirmed, PhoneNumberConfirmed, TwoFactorEnabled, LockoutEnabled, AccessFailedCount, LockoutEnd)
      VALUES('u1', 'Åsa', 1, 0, 0, 1, 0, '2999-01-01 02:00:00+02:00');
    INSERT INTO AspNetUserClaims VALUES(7, 'u1', 'http://schemas.microsoft.com/ws/2008/06/identity/claims/role', 'admin');
    UPDATE Registration SET IsOpen = 1" || return
  psql "$url/postgres" -c 'CREATE DATABASE moved' -c 'CREATE DATABASE fresh' && $tool backup backups --store sqlite:chat.db || return
  $tool restore --newest backups --store "postgres:Host=127.0.0.1;Port=$link;Username=chat;Database=moved" || return
  run_on moved "Postgres=$url/moved" && run_on fresh "Postgres=$url/fresh" && diff <(schema_of fresh) <(schema_of moved) || return
  ! grep 'no admin yet' log.moved && [ "$(PGOPTIONS=-csearch_path=actorcluster PGTZ=UTC psql -At "$url/moved" -c "
    SELECT \"UserName\", \"EmailConfirmed\", \"LockoutEnd\", \"IsOpen\", nextval(pg_get_serial_sequence('\"AspNetUserClaims\"', 'Id'))
    FROM \"AspNetUsers\", \"Registration\"")" = 'Åsa|t|2999-01-01 00:00:00+00|t|8' ]
}

aspire() {
  from_template --aspire || return
  sed -i "s#http://localhost:5080#$one#; s#http://localhost:15080#$two#; s#localhost:19080#127.0.0.1:$seed#; s#localhost:20080#127.0.0.1:$link#" \
    My.Chat/*/Properties/launchSettings.json
  ASPIRE_VERSION_CHECK_DISABLED=true ASPIRE_DASHBOARD_TELEMETRY_OPTOUT=true dotnet run --project My.Chat/AppHost >log.host 2>&1 &
  host=$!
  await_start Healthy "$one/health" || return
  replicas=($(pgrep -f "^$PWD/My.Chat/Server/bin/.*/Server( |$)"))
  [ ${#replicas[@]} = 2 ] || { echo "${#replicas[@]} replicas run."; return 1; }
  on_template "$one" "${replicas[0]}" SIGTERM && ! kill -0 "${replicas[0]}" && stop $host
}

blazor() {
  tar -C "$root/examples/blazor" --exclude bin --exclude obj --exclude data -c . | tar -x && build Site && cd Site && reserve_ports || return
  serve Site one "$one" --Cluster:Node:Name one && first=$! && answers '"ready"' "$one/health/ready" || return
  serve Site two "$two" --Cluster:Node:Name two && second=$! && answers '"ready"' "$two/health/ready" || return
  in_browser blazor "$one" $first && stop $second
}

cells() { # The script stops its own processes, also PostgreSQL, which runs as another user.
  [ -z "$is_long" ] || { build Cell && build FrontEnd; } || return
  coproc node "$here/ports.mjs" 9
  read -r ports <&"${COPROC[0]}" && chmod a+x "$work" || return
  node "$here/cells.mjs" "$PWD" "$root/src/Cluster.Cli/$out/actorcluster.dll" "$([ -n "$is_long" ] && echo full || echo short)" $ports
}

deployment() { "$here/deployment.sh" "$root/docs/production.md" "$root/deploy/update.sh"; }

from_clone() { "$here/clone.sh" "$work/installed"; }

short_readme() {
  csharp=$(block csharp "$manual" | wc -l) html=$(block html "$manual" | wc -l)
  echo "The manual's first chat: $csharp lines of C#, $html of HTML."
  [ "$csharp" -le 25 ] && [ "$html" -le 5 ]
}

manual() { [ -e Example10.cs ] && [ -e $out/Manual.dll ]; }

released_manual() { [ -e Example10.cs ] && [ -e $out/Released.dll ]; }

entities_alone() {
  ! grep -iE 'MailKit|ActorCluster\.Core' obj/project.assets.json && reserve_ports || return
  export Cluster__Secret='a secret of the tests' Cluster__Store__Sqlite=$PWD/shop.db
  dotnet $out/Counters.dll --urls "$one" --Cluster:Node:Name=one --Cluster:Node:Link="127.0.0.1:$seed" >log.one 2>&1 &
  first=$!
  answers Healthy "$one/health/ready" || return
  dotnet $out/Counters.dll --urls "$two" --Cluster:Node:Name=two --Cluster:Node:Link="127.0.0.1:$link" >log.two 2>&1 &
  second=$!
  answers Healthy "$two/health/ready" && answers '"seq":1' -X POST "$one/counters/visits/5" && stop $first || return
  answers '"value":5' "$two/counters/visits" || return
  until=$((SECONDS + 30))
  until grep -q 'ticker begins term 2' log.two; do [ $SECONDS -lt $until ] && sleep 0.2 || return; done
  stop $second
}

runtime_alone() {
  ! grep -iE 'MailKit|Quartz|linq2db|Akka.Persistence.Sql' obj/project.assets.json && timeout 60 dotnet $out/Runtime.dll --Cluster:Store:Sqlite=own.db
}

existing_cluster() {
  reserve_ports && serve Shop one "$one" --Seed "$seed" --Port "$seed" && first=$! || return
  answers '"ready"' "$one/health/ready" && answers "term 1 in process $first" "$one/cashier" || return
  serve Shop two "$two" --Seed "$seed" --Port "$link" && second=$! || return
  answers '"ready"' "$two/health/ready" && answers '"seq":2' -d '' "$one/rooms/lobby?text=hello" && stop $first || return
  answers '"seq":3' -d '' "$two/rooms/lobby?text=again" && answers '"text":"hello"' "$two/rooms/lobby" &&
    answers "term 2 in process $second" "$two/cashier" && stop $second
}

shop() {
  reserve_ports && serve Shop one "$one" && first=$! && answers '"ready"' "$one/health/ready" || return
  answers Espresso -d '' -H "Authorization: Bearer $(curl -s "$one/token?user=c-42")" "$one/orders" &&
    in_browser shop "$one" && ! grep -a eyJ log.one && stop $first
}

auction() {
  reserve_ports && serve Site one "$one" --SoldAfter 00:00:01 && first=$! || return
  said=$(timeout 90 dotnet test ../Tests/$out/Tests.dll 2>&1) && [[ $said =~ Passed:\ +2, ]] || { echo "$said"; return 1; }
  answers '"ready"' "$one/health/ready" && in_browser auction "$one" && stop $first
}

# The commands of its README, as they stand.
moderation() {
  reserve_ports && serve Moderation one "$one" --Cluster:Webhooks:archive:Url "$one/webhook" && first=$! || return
  answers '"ready"' "$one/health/ready" || return
  said=$(awk '/^```sh/{on=1; next} /^```/{on=0} on' README.md | sed "s/localhost:8080/${one#http://}/" | bash 2>/dev/null)
  [[ $said == *'Links are not allowed here.'* ]] &&
    answers '["ann: pay with [card number]","ann: !rules",": No links, no card numbers."]' "$one/archive" &&
    answers 401 -o /dev/null -w '%{http_code}' -d '{}' "$one/webhook" && stop $first
}

orders() {
  reserve_ports && serve Orders one "$one" && first=$! || return
  said=$(timeout 90 dotnet test ../Orders.Tests/$out/Orders.Tests.dll 2>&1) && [[ $said =~ Passed:\ +5, ]] || { echo "$said"; return 1; }
  answers '"ready"' "$one/health/ready" && block sh ../README.md | sed "s/localhost:8080/${one#http://}/" | bash || return
  answers '"Paid"' "$one/orders/o1" && answers Declined "$one/orders/o2" && answers '"available":8' "$one/stock/tea" &&
    answers 'No article' -X PUT "$one/orders/o9?customer=ann&article=&count=1" &&
    answers 400 -w '%{http_code}' -X PUT "$one/orders/o9?customer=&article=tea&count=1" &&
    answers '[]' "$one/customers/ann/open" && answers 'o1 is paid' "$one/news" && stop $first
}

signalr() {
  [ "$(grep -o 'dependency id="[^"]*"' "$work"/cache/actorcluster.signalr/*/*.nuspec | cut -d'"' -f2 | sort -u | xargs)" = "Akka.Cluster Akka.Hosting" ] &&
    reserve_ports && serve Online one "$one" --Seed "$seed" && answers 'Who is online' "$one" || return
  serve Online two "$two" --Seed "$seed" --Port "$link" && second=$! || return
  answers 'Who is online' "$two" && timeout 90 node "$here/hubs.mjs" backplane "$one" "$two" && in_browser online "$one" $second "$two"
}

# NuGet itself refuses the other packages, but takes the gateway's web assets for fit for any framework.
on_net8() {
  project Gateway "$(ours Gateway)" Microsoft.NET.Sdk net8.0
  ! build Gateway >log.gateway 2>&1 && grep -q 'ActorCluster.Gateway needs .NET 11' log.gateway
}

# The installed tool, on the store that the server has left.
tool() {
  export DOTNET_ROOT=${DOTNET_ROOT:-$(dirname "$(readlink -f "$(command -v dotnet)")")}
  dotnet tool install ActorCluster.Cli --version "$version" --source "$work/feed" --tool-path tool &&
    tool/actorcluster check --store "sqlite:$work/readers/FromPackages/data/cluster.db"
}

# A new advisory for a dependency fails the linter, but not the build.
advisories() {
  reserve_ports || return
  node "$here/advisories.mjs" "$one" google.protobuf &
  local protobuf=$(ls "$work/installed/google.protobuf" | tail -n 1)
  export NUGET_HTTP_CACHE_PATH=$PWD/http
  echo "<configuration><auditSources><clear /><add key=\"made-up\" value=\"$one/index.json\" allowInsecureConnections=\"true\" /></auditSources></configuration>" >nuget.config
  project Audited "<PackageReference Include=\"Google.Protobuf\" Version=\"$protobuf\" />" Microsoft.NET.Sdk && answers resources "$one/index.json" || return
  cp "$root/Directory.Build.targets" . || return
  echo "<Project><Import Project=\"$root/Directory.Build.props\" /></Project>" >Directory.Build.props
  dotnet restore Audited --force >log.audit 2>&1 && grep -q 'warning NU1901' log.audit || return
  ! dotnet restore Audited --force -p:Lint=true >log.audit 2>&1 && grep -q 'error NU1901' log.audit
}

gateway_types() {
  for file in "$root"/src/Cluster.Gateway/wwwroot/*.d.ts; do cmp "$file" cache/actorcluster.gateway/*/staticwebassets/"${file##*/}" || return; done
}

# Akka's durable distributed data fails with any LightningDB but the one that it was built against.
without_lightningdb() { specs=$(cat cache/actorcluster.{runtime,core,gateway}/*/*.nuspec) && [[ $specs != *'id="LightningDB"'* ]]; }

bounded_akka() {
  for spec in cache/actorcluster.{runtime,core,gateway,signalr,testing}/*/*.nuspec; do
    grep -q 'id="Akka.Cluster"' "$spec" && ! grep 'id="Akka' "$spec" | grep -vE 'version="\[1\.5\.[0-9]+, 1\.6\.0\)"' || return
  done
}

package_pages() {
  for folder in cache/actorcluster.{runtime,core,gateway,signalr,client,testing,ai,files.s3,webpush}/*/ tool/.store/actorcluster.cli/*/actorcluster.cli/*/; do
    for part in '<tags>actorcluster ' '<description>' '<readme>README.md<'; do grep -q "$part" "$folder"*.nuspec || return; done
    grep -qF "<id>$(sed -n '1s/^# //p' "${folder}README.md")</id>" "$folder"*.nuspec || return
    ! grep -P '\]\((?!https://)|<img' "${folder}README.md" || return
  done
}

# The packages that share internal types require each other's exact version. The client and the backplane require none of ours.
exact_versions() {
  for spec in cache/actorcluster.{core,gateway,testing,ai,files.s3,webpush}/*/*.nuspec; do
    required=$(grep 'dependency id="ActorCluster' "$spec") && ! grep -vF "version=\"[$version]\"" <<<"$required" || return
  done
  specs=$(cat cache/actorcluster.{client,signalr}/*/*.nuspec) && [[ $specs != *'dependency id="ActorCluster'* ]]
}

# The manual's first server, with one of our assemblies in another version, stops with one line.
mixed_versions() {
  project Other "" Microsoft.NET.Sdk && build Other -p:AssemblyName=ActorCluster.AI -p:Version=0.0.1 || return
  cp -r "../readers/FromPackages/$out" server && cp "Other/$out/ActorCluster.AI.dll" server && rm server/FromPackages.deps.json || return
  timeout 60 dotnet server/FromPackages.dll >log.mixed 2>&1
  [ $? = 64 ] && [ "$(wc -l <log.mixed)" = 1 ] && grep -q "ActorCluster.Runtime $version.*ActorCluster.AI 0.0.1" log.mixed
}

# Runs a check in a subshell that ends its own processes, with at most one other beside it.
checks=0 running=0
check() { # function, folder, what failed
  [ -z "$only" ] || [[ " $only " == *" $1 "* ]] || return 0
  checks=$((checks + 1))
  if [ $running -lt 2 ]; then running=$((running + 1)); else wait -n; fi
  (
    trap stop_jobs EXIT
    if cd "$2" && "$1" >"$work/said.$1" 2>&1; then : >"$work/passed.$1"; exit; fi
    echo "packages: $3"$'\n'"$(tail -n 20 "$work/said.$1" log.* 2>/dev/null)" >&2
  ) &
}
finish_checks() { wait; running=0; }
report() {
  passed=$(ls | grep -c '^passed\.')
  echo "$passed passed, $((checks - passed)) failed"
  [ "$passed" = "$checks" ]
  exit
}

mkdir readers/{net8,blazor} template production moved aspire mixed deployment advisories
check template template "the template's server or its test failed."
if [ -n "$is_long" ]; then
  finish_checks
  check production production "the published template failed on PostgreSQL behind nginx."
  finish_checks
  [ ! -e said.production ] || grep ' ms$' said.production
  check moved moved "the template's accounts did not move from SQLite to PostgreSQL."
  finish_checks
  check aspire aspire "the template's app host failed."
  finish_checks
  check blazor readers/blazor "examples/blazor failed."
  finish_checks
  check cells readers/cells "examples/cells failed under faults."
  finish_checks
  [ ! -e said.cells ] || grep '^{' said.cells
  check from_clone . "the README's commands failed in a fresh clone."
  finish_checks
  report
fi

check from_packages readers/FromPackages "the manual's first server failed from the packages."
check cells readers/cells "examples/cells failed."
check existing_cluster readers/existing-cluster "examples/existing-cluster failed."
check signalr readers/signalr "examples/signalr failed, or its package depends on more than Akka.Cluster and Akka.Hosting."
check auction readers/auction/Site "examples/auction or its tests failed."
check orders readers/orders/Orders "examples/orders or its tests failed."
check shop readers/shop "examples/shop failed."
check on_net8 readers/net8 "on .NET 8, the gateway does not say that it needs .NET 11."
check moderation readers/moderation "examples/moderation failed."
check entities_alone readers/Counters "the manual's node without chat failed, or ActorCluster.Entities brings too much."
check runtime_alone readers/Runtime "a singleton actor does not run with ActorCluster.Runtime alone, or that package brings too much."
check from_projects FromProjects "the manual's first server failed from the projects."
check manual readers/Manual "an example of the manual does not compile."
check released_manual readers/Released "an example of the last release's manual does not compile."
check short_readme . "the manual's first chat is longer than 25 lines of C# and 5 of HTML."
finish_checks
check tool . "the installed tool failed."
check gateway_types . "the gateway's package lacks the types of its modules."
check without_lightningdb . "ours demand a version of LightningDB."
check exact_versions . "a package accepts another version of ours."
check mixed_versions mixed "a mix of versions does not end in one line."
check deployment deployment "the manual's steps install, or rebuild from, the wrong version."
check advisories advisories "an advisory fails the build, or does not fail the linter."
check bounded_akka . "ours accept Akka.NET 1.6."
finish_checks
check package_pages . "a package lacks tags, a description or a readme of its own, or its readme has a relative link or an image."
finish_checks

cat said.short_readme
grep -h '^WebSockets' said.template
report
