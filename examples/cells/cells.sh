#!/usr/bin/env bash
# Runs cells and front ends on this machine. All that they store is in the folder data.
#
#   ./cells.sh up                              Starts two cells and a front end, and later all that is not running.
#   ./cells.sh add-cell CELL PORT DB_PORT      Adds a cell with a PostgreSQL server of its own.
#   ./cells.sh add-node CELL PORT              Adds a node to a cell.
#   ./cells.sh add-front-end PORT              Adds a front end.
#   ./cells.sh add-tenant TENANT CELL [--new]  Adds a tenant. With --new, also while a cell that might have it is down.
#   ./cells.sh erase USER --yes                Erases a user in all cells.
#   ./cells.sh remove-tenant TENANT CELL --yes Deletes a tenant's rooms in a cell for good, and names what stays.
#   ./cells.sh list                            Shows each cell's tenants, with their stages and the times of their last moves.
#   ./cells.sh move TENANT CELL [--leave-behind]
#   ./cells.sh down                            Stops all, and keeps the data.
set -u -o pipefail
cd -- "$(dirname -- "${BASH_SOURCE[0]}")" || exit 2
data=${CELLS_DATA:-$PWD/data} out=bin/Release/net11.0
site=$data/site.ini
for programs in /usr/lib/postgresql/*/bin; do PATH=$PATH:$programs; done

fail() { echo "cells: $*" >&2; exit 1; }
small() { tr '[:upper:]' '[:lower:]' <<<"$1"; }
require_name() { [[ $1 =~ ^[a-z0-9][a-z0-9-]{0,30}$ ]] || fail "'$1' is no name; give 1 to 31 letters, digits and hyphens."; }
require_tenant() { [[ $1 =~ ^[A-Za-z0-9_-]+$ ]] || fail "'$1' is no tenant's name; give letters, digits, hyphens and underscores."; }
require_port() {
  [[ $1 =~ ^[1-9][0-9]{0,4}$ && $1 -lt 65536 ]] || fail "'$1' is no port."
  ! (: </dev/tcp/127.0.0.1/"$1") 2>/dev/null || fail "port $1 is in use."
}
require_cell() { [ -n "$(setting "Cells:$1")" ] || fail "there is no cell '$1'."; }

# The file site.ini has the addresses. Nodes and front ends read it again when it changes.
setting() { sed -n "s/^$1=//p" "$site"; }
keys() { sed -n "s/^$1:\([^=]*\)=.*/\1/p" "$site"; }
set_setting() { { grep -v "^$1=" "$site"; echo "$1=$2"; } >"$site.new"; mv "$site.new" "$site"; }

is_running() { [ -s "$data/$1.pid" ] && ps -o args= -p "$(cat "$data/$1.pid")" | grep -qF -- "$site"; }
start() { # name, project, path that answers once it is ready, URL, arguments
  is_running "$1" && return
  local logged=$(cat "$data/$1.log" 2>/dev/null | wc -l)
  (cd "$2" && exec nohup dotnet "$out/$2.dll" --Site "$site" --urls "${@:4}") >>"$data/$1.log" 2>&1 </dev/null &
  local pid=$!
  echo $pid >"$data/$1.pid"
  for _ in {1..600}; do
    curl -sf -m 2 -o /dev/null "$4$3" && return
    kill -0 $pid 2>/dev/null || break
    sleep 0.2
  done
  local said=$(tail -n +$((logged + 1)) "$data/$1.log")
  fail "$1 has not started:"$'\n'"$(grep -m 1 -A 2 '^\(crit\|fail\|Unhandled\)' <<<"$said" || tail -n 5 <<<"$said")"
}

# PostgreSQL refuses to run as root.
postgres() { if [ "$(id -u)" = 0 ]; then (cd / && setpriv --reuid=postgres --regid=postgres --clear-groups "$@"); else "$@"; fi; }
start_database() { # cell
  postgres pg_ctl status -D "$data/$1/postgres" >/dev/null ||
    postgres pg_ctl start -s -w -D "$data/$1/postgres" -l "$data/$1/postgres/log" \
      -o "-p $(cat "$data/$1/port") -c listen_addresses=127.0.0.1 -c unix_socket_directories=" </dev/null ||
    fail "PostgreSQL has not started; see $data/$1/postgres/log."
}
stop_database() { [ ! -e "$1/postmaster.pid" ] || postgres pg_ctl stop -s -m fast -D "$1"; }
start_node() { # cell, URL
  local name=$1-${2##*:}
  (
    set -a && . "$data/secrets.env" && . "$data/$1/database.env" && set +a
    start "$name" Cell /health/ready "$2" --Cell "$1" --KeyFolder "$data/keys" --Cluster:Node:Name "$name" --Cluster:Data "$data/$1/$name"
  ) || exit 1
}
start_front_end() { start "front-end-${1##*:}" FrontEnd /front-ends "$1"; }
secret() { od -An -N24 -tx1 /dev/urandom | tr -d ' \n'; }

add_cell() { # cell, port, database's port
  require_name "$1" && require_port "$2" && require_port "$3"
  [ "$2" != "$3" ] || fail "give two different ports."
  [ -z "$(setting "Cells:$1")" ] || fail "there is a cell $1 already."
  local password=$(secret)
  if [ -e "$data/$1/database.env" ]; then # An earlier attempt has failed. Its data stays, on the port that is given now.
    echo "$3" >"$data/$1/port" && sed -i "s/;Port=[0-9]*;/;Port=$3;/" "$data/$1/database.env" || exit 1
  else
    rm -rf "${data:?}/$1" && mkdir -p "$data/$1/postgres" && echo "$3" >"$data/$1/port" || exit 1
    [ "$(id -u)" != 0 ] || chown postgres "$data/$1/postgres"
    postgres sh -c 'read -r password; umask 077; file=$(mktemp) && echo "$password" >"$file" &&
      initdb -D "$0" -U chat --auth=scram-sha-256 --pwfile="$file" -E UTF8 --locale=C >/dev/null; code=$?; rm -f "$file"; exit $code' \
      "$data/$1/postgres" <<<"$password" || fail "PostgreSQL cannot create $data/$1/postgres."
    (umask 077 && echo "Cluster__Store__Postgres='Host=127.0.0.1;Port=$3;Username=chat;Password=$password;Database=postgres'" \
      >"$data/$1/database.env")
  fi
  (start_database "$1" && add_node "$1" "$2") || { stop_database "$data/$1/postgres"; exit 1; }
}
add_node() { start_node "$1" "http://127.0.0.1:$2" && set_setting "Cells:$1" "$(echo $(setting "Cells:$1") "http://127.0.0.1:$2")"; }
add_front_end() { require_port "$1" && start_front_end "http://localhost:$1" && set_setting "FrontEnds:$1" "http://localhost:$1"; }

call() { # cell, method, path, more arguments of curl
  local node
  for node in $(setting "Cells:$1"); do
    curl -sf -m 3 -o /dev/null "$node/health/ready" || continue
    curl -sSN --fail-with-body -X "$2" -H @<(sed -n 's/^CellKey=/Cell-Key: /p' "$data/secrets.env") "$node$3" "${@:4}" 2>/dev/null
    return
  done
  echo "Cell $1 is down."
  return 1
}
list() { for cell in $(keys Cells); do call "$cell" GET /directory | sed "s/^/$cell: /"; done; }

move() { # tenant, cell, option
  require_tenant "$1" && require_cell "$2"
  [[ ${3:-} =~ ^(|--leave-behind)$ ]] || fail "'$3' is not known; there is --leave-behind."
  local all=$(list) from line
  # The last move counts. After its switch two cells list the tenant, and the old one must finish it.
  from=$(awk -v tenant="$1" '$2 "" == tenant "" && $3 != "Arriving" { print $4, ($3 == "Home"), $1 }' <<<"$all" |
    sort -k1,1nr -k2,2n | sed -n '1s/.* \(.*\):/\1/p')
  # An earlier move may end at any moment, and then the list is outdated.
  if [ -z "$from" ] && [ "$(list)" != "$all" ]; then move "$@"; return; fi
  [ -n "$from" ] || fail "no running cell has a tenant '$1'; names are case-sensitive." $(grep -o 'Cell .* is down.' <<<"$all")
  while read -r line; do
    if [[ $line = "Failed: Cell $from does not have"* && $(list) != "$all" ]]; then move "$@"; return; fi
    echo "$line"
    case $line in Done:*) return ;; Failed:*) return 1 ;; esac
  done < <(call "$from" POST "/cell/tenants/$1/move?to=$2${3:+&leaveBehind=true}")
  fail "the connection to cell $from has ended. Run this again to follow the move."
}

add_tenant() { # tenant, cell, option
  require_tenant "$1" && require_cell "$2"
  [[ ${3:-} =~ ^(|--new)$ ]] || fail "'$3' is not known; there is --new."
  call "$2" PUT "/cell/tenants/$1${3:+?isNew=true}"
}

# A move could carry the user's messages into a cell that has had its turn.
erase() { # user
  local before=$(list) said all=""
  ! grep -q '^[^ ]* [^ ]* \(Copying\|Draining\|Frozen\|Switching\|Deleting\)' <<<"$before" || fail "a tenant is moving. Run this again afterwards."
  for cell in $(keys Cells); do
    said=$(call "$cell" DELETE /cell/users -G --data-urlencode "id=$1") || all+=" failed"
    echo "$cell: $said"
    [[ $said != Erased* ]] || all+=" erased"
  done
  [[ $all != *failed* && $(list) = "$before" ]] || fail "a cell has failed, or a tenant has moved meanwhile. Run this again."
  [ -n "$all" ] || fail "no cell has a user '$1'. Give the id as it is stored, such as acme.ann."
}

up() {
  for program in dotnet curl initdb; do command -v $program >/dev/null || fail "$program is missing; see README.md."; done
  for project in Cell FrontEnd; do [ -n "${CELLS_BUILT:-}" ] || dotnet build $project -c Release -v quiet --nologo || exit 1; done
  mkdir -p "$data" && (umask 077 && mkdir -p "$data/keys") && touch "$site" || exit 1
  [ -e "$data/secrets.env" ] || (umask 077 && printf '%s\n' {Cluster__Secret,TokenKey,CellKey}= | while read -r key; do
    echo "$key$(secret)"
  done >"$data/secrets.env")
  for cell in $(keys Cells); do
    start_database "$cell"
    for node in $(setting "Cells:$cell"); do start_node "$cell" "$node"; done
  done
  if [ -z "$(keys FrontEnds)" ]; then
    set -- ${CELLS_PORTS:-8080 8101 8201 8102 8202}
    [ -n "$(setting Cells:a)" ] || add_cell a "$2" "$3"
    [ -n "$(setting Cells:b)" ] || add_cell b "$4" "$5"
    call a PUT /cell/tenants/acme && call b PUT /cell/tenants/globex && add_front_end "$1" || exit 1
  fi
  for port in $(keys FrontEnds); do start_front_end "$(setting "FrontEnds:$port")" && echo "Open $(setting "FrontEnds:$port")/"; done
}

down() {
  local file names=()
  for file in "$data"/*.pid; do names+=("$(basename "$file" .pid)"); done
  for name in "${names[@]}"; do ! is_running "$name" || kill "$(cat "$data/$name.pid")"; done
  for name in "${names[@]}"; do
    for _ in {1..300}; do is_running "$name" && sleep 0.2 || break; done
    ! is_running "$name" || kill -KILL "$(cat "$data/$name.pid")"
  done
  for file in "$data"/*/postgres; do stop_database "$file"; done
}

[ "${1:-up}" = up ] || [ -e "$site" ] || fail "run ./cells.sh up first."
case ${1:-}:$# in
  up:1 | down:1 | list:1) "$1" ;;
  add-cell:4) add_cell "$(small "$2")" "$3" "$4" && echo "Cell $(small "$2") is ready." ;;
  add-node:3) require_name "$(small "$2")" && require_cell "$(small "$2")" && require_port "$3" && add_node "$(small "$2")" "$3" ;;
  add-front-end:2) add_front_end "$2" && echo "Open http://localhost:$2/" ;;
  add-tenant:3 | add-tenant:4) add_tenant "$2" "$(small "$3")" "${4:-}" ;;
  erase:2 | erase:3) if [ "${3:-}" = --yes ]; then erase "$2"; else fail "confirm with --yes."; fi ;;
  remove-tenant:3 | remove-tenant:4)
    [ "${4:-}" = --yes ] || fail "confirm with --yes."
    set -- "$2" "$(small "$3")" && require_tenant "$1" && require_cell "$2" && call "$2" DELETE "/cell/tenants/$1"
    ;;
  move:3 | move:4) move "$2" "$(small "$3")" "${4:-}" ;;
  *) sed -n '2,/^set /s/^# \{0,1\}//p' "${BASH_SOURCE[0]##*/}"; exit 64 ;;
esac
