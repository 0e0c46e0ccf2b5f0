#!/usr/bin/env bash
# Installs from Debian or Ubuntu what the system tests need and this machine lacks. It says what first, and starts and enables no service.
# tests/install.sh GROUP...: "faults" for fault injection, "system", "s3" for SeaweedFS, "media" for Janus and Chromium,
# "kubernetes" for Helm and an API server, "upgrade" for a newer PostgreSQL, "long".
set -u
PATH=$PATH:/usr/sbin

missing=() reasons=""
need() { # package, why, the programs of which one is enough
  local program
  for program in "${@:3}"; do command -v "$program" >/dev/null 2>&1 && return; done
  case " ${missing[*]:-} " in *" $1 "*) return ;; esac
  missing+=("$1")
  reasons+=$(printf '\n  %-14s %s' "$1" "$2")
}
from_conda() { # What Debian has no package of: a folder's name, the programs, their packages
  local folder=${cache:-$HOME/.cache/actorcluster}/$1
  (PATH=$PATH:$folder/bin && type $2 >/dev/null 2>&1) && return
  echo "The tests need $2. From conda-forge, ${*:3} will be installed into $folder."
  micromamba create --yes --quiet --prefix "$folder" --channel conda-forge "${@:3}" >/dev/null ||
    { echo "install: Install micromamba, or put $2 on the PATH, and run the tests again." >&2; exit 1; }
}
for group; do
  case $group in
    faults)
      need postgresql "tests start database servers of their own" initdb /usr/lib/postgresql/*/bin/initdb
      need iptables "fault injection partitions networks" iptables
      need iproute2 "tests make network namespaces" ip
      need patroni "it manages the mirror's databases" patroni
      need etcd-server "it holds the mirror's votes" etcd
      need etcd-client "it replaces a host of the mirror" etcdctl
      need haproxy "it spreads a farm's clients" haproxy
      need keepalived "it moves the mirror's address" keepalived
      need curl "keepalived asks the nodes with it" curl
      need gcc "a small library gives nodes wrong clocks" cc tcc
      ;;
    system)
      # Debian's Node.js is too old.
      [ "$(node -p 'parseInt(process.versions.node) >= 26' 2>/dev/null)" = true ] && command -v npm >/dev/null ||
        { echo "install: The browser client is tested in Node.js. Install version 26 with npm, and run the tests again." >&2; exit 1; }
      need haproxy "its file in deploy/ is run before three nodes" haproxy
      need nginx "its file in deploy/ is run before three nodes" nginx
      need pgbouncer "nodes are run through it" pgbouncer
      need coturn "it must accept the credentials that browsers get" turnserver
      need prometheus "it reads /metrics and the alert rules" promtool
      ;;
    media)
      need procps "a test sets a network namespace's ports with it" sysctl
      need janus "it is the media server of conferences" janus
      need chromium "conferences are tested in it" chromium
      need chromium-headless-shell "pages are tested in it" chromium-headless-shell
      need iproute2 "tests make network namespaces" ip
      ;;
    long)
      need redis-server "chat is measured beside SignalR over it" redis-server
      need coturn "browsers reach a conference through it" turnserver
      need firefox-esr "it meets Chromium in a conference" firefox-esr
      ;;
    s3) from_conda seaweedfs weed seaweedfs ;;
    upgrade) # The server does not run as root, and its user cannot read root's home.
      [ "$(id -u)" = 0 ] && cache=/var/cache/actorcluster
      from_conda postgres18 "${cache:-$HOME/.cache/actorcluster}/postgres18/bin/pg_upgrade" postgresql=18
      unset cache
      ;;
    kubernetes) from_conda kubernetes "helm kubectl kube-apiserver etcd" kubernetes-{helm,client,server} etcd ;;
    *) echo "install: '$group' is not known; there are faults, system, s3, media, kubernetes, upgrade and long." >&2; exit 2 ;;
  esac
done
[ ${#missing[@]} -gt 0 ] || exit 0

refuse() { echo "install: $1 Install these yourself, and run the tests again: ${missing[*]}" >&2; exit 1; }
echo "These packages are missing, and will be installed with apt-get. Their services will not be started or enabled.$reasons"
command -v apt-get >/dev/null 2>&1 || refuse "This system has no apt-get."
as_root=""
if [ "$(id -u)" != 0 ]; then command -v sudo >/dev/null 2>&1 && as_root=sudo || refuse "That needs root or sudo."; fi
if [ -t 0 ]; then
  read -r -p "Go on? [Y/n] " answer
  case $answer in "" | [Yy]*) ;; *) refuse "Nothing was installed." ;; esac
fi

# Debian's packages start their servers unless this program forbids it, and enable them by these links.
policy=/usr/sbin/policy-rc.d
enabled() { ls -d /etc/systemd/system/*.wants/* /etc/rc?.d/S* 2>/dev/null | sort; }
before=$(enabled)
restore() {
  $as_root rm -f $policy
  [ ! -e $policy.actorcluster ] || $as_root mv $policy.actorcluster $policy
  comm -13 <(echo "$before") <(enabled) | while read -r link; do
    case $link in /etc/rc?.d/*) $as_root update-rc.d "${link#/etc/rc?.d/S??}" disable >/dev/null 2>&1 ;; *) $as_root rm -f "$link" ;; esac
  done
}
[ ! -e $policy ] || $as_root mv $policy $policy.actorcluster || exit 1
trap restore EXIT
printf '#!/bin/sh\nexit 101\n' | $as_root install -m 755 /dev/stdin $policy || exit 1

$as_root apt-get update -qq &&
  $as_root env DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 apt-get install -y -qq --no-install-recommends "${missing[@]}" >/dev/null ||
  refuse "apt-get failed."
