#!/bin/sh
# Installs and starts the services of @name@ (@host@). Run it there as root. The files in this folder decide which.
#   install.sh                for a new host, and for a farm's changed files
#   install.sh --replace      for a mirror's host that has lost its disk, while the other two run
#   install.sh --certificate  takes a renewed web.crt and web.key from this folder, and restarts what serves them
set -eu
cd "$(dirname "$0")"
to=/etc/actorcluster
fail() { echo "install.sh: $1" >&2; exit 1; }
need() { command -v "$1" >/dev/null || fail "$1 is missing. Run: apt-get install $2"; }
warn() { echo "install.sh: $1" >&2; }
ask() { ETCDCTL_API=3 etcdctl --endpoints @peers@ --cacert ca.crt --cert host.crt --key host.key "$@"; }
private() { # Arguments: a user, a folder, and the files to install there for only that user to read.
  owner=$1 folder=$to/$2
  shift 2
  install -d -m 700 -o "$owner" "$folder"
  install -m 600 -o "$owner" "$@" "$folder"
}
configure() { # Arguments: a service, and its file, whose text is the input. A running service is restarted for a change.
  text=$(cat)
  [ "$text" != "$(cat "$to/$2" 2>/dev/null)" ] || return 0
  [ ! -e "$to/$2" ] || restarts="$restarts $1"
  echo "$text" | install -m 644 --backup=numbered /dev/stdin "$to/$2"
}
certify() {
  private actorcluster node web.crt web.key
  [ -e haproxy.cfg ] || return 0
  install -d -m 700 -o haproxy $to/balancer
  { cat web.crt; echo; cat web.key; } | install -m 600 -o haproxy /dev/stdin $to/balancer/site.pem
}
case ${1:-} in "" | --replace | --certificate) ;; *) fail "'$1' is not known; there are --replace and --certificate." ;; esac
[ "$(id -u)" = 0 ] || fail "run it as root."
need ip iproute2
interface=$(ip -o -4 address show to @host@/32 | awk '{ print $2; exit }')
[ -n "$interface" ] || fail "these are the files of @host@, and this machine does not have that address."
if [ -e etcd.env ]; then
  need etcd etcd-server
  need etcdctl etcd-client
  etcd --version | grep -q '^etcd Version: 3\.[45]\.' || fail "etcd is not of version 3.4 or 3.5, which have the API that Patroni uses here."
  [ ! -e $to/ca.crt ] || cmp -s ca.crt $to/ca.crt || fail "this machine has the files of another mirror in $to."
elif [ -e $to/node/secret ] && ! cmp -s secret $to/node/secret; then
  fail "the installed secret is another. Make the files again, with --secret-file $to/node/secret"
fi
if [ -e patroni.yml ]; then
  need patroni patroni
  programs=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1)
  need "$programs/initdb" postgresql
fi
[ ! -e haproxy.cfg ] || need haproxy haproxy
if [ -e node.env ]; then
  need keepalived keepalived
  need curl curl
  need openssl openssl
  [ "$(openssl x509 -in web.crt -noout -pubkey)" = "$(openssl pkey -in web.key -passin pass: -pubout)" ] ||
    fail "web.key is not the key of web.crt. Both must be PEM files, the key without a password."
fi

if [ "${1:-}" = --certificate ]; then
  [ -e $to/node/web.key ] || fail "no node is installed here. Only the servers have the site's certificate."
  certify
  if [ -e haproxy.cfg ]; then service=actorcluster-balancer; else service=actorcluster@@name@; fi
  systemctl try-restart $service
  echo "The certificate is installed, and $service is restarted. Wait until it is ready before you do the next server."
  exit
fi

# etcd creates member/ even if the other members reject it, so only its write-ahead log shows that it has been a member.
if [ ! -e etcd.env ]; then
  [ "${1:-}" != --replace ] || fail "a farm's server keeps no data, so it needs no --replace."
elif [ -e /var/lib/actorcluster-etcd/member/wal ]; then
  [ "${1:-}" != --replace ] || fail "this host still has its data, so it needs no --replace."
elif [ "${1:-}" != --replace ] && ask member list 2>/dev/null | grep -qF ", https://@host@:2379"; then
  fail "the other hosts know this one, but its data is gone. Run: install.sh --replace"
fi
[ "$(timedatectl show --property NTPSynchronized --value 2>/dev/null)" != no ] ||
  warn "the clock is not synchronized, and clocks that differ by seconds cause failovers. Run: apt-get install chrony"

install -d -m 755 $to
install -m 644 actorcluster-*.service /etc/systemd/system
services="" restarts=""
if [ -e etcd.env ]; then
  install -m 644 ca.crt host.crt $to
  private etcd etcd host.key etcd.env
  services=actorcluster-etcd
fi

if [ "${1:-}" = --replace ]; then
  if [ -e /var/lib/actorcluster-etcd/member ]; then
    systemctl stop actorcluster-etcd
    rm -rf /var/lib/actorcluster-etcd/member
  fi
  members=$(ask member list) || fail "the other two hosts do not answer. Both must run."
  former=$(echo "$members" | awk -F ', ' '$4 == "https://@host@:2380" { print $1 }')
  [ -z "$former" ] || ask member remove "$former"
  ask member add @name@ --peer-urls https://@host@:2380 >/dev/null
  sed -i 's/^ETCD_INITIAL_CLUSTER_STATE=.*/ETCD_INITIAL_CLUSTER_STATE=existing/' $to/etcd/etcd.env
fi

if [ -e patroni.yml ]; then
  private postgres patroni host.key patroni.yml create.sql copy.sh
  [ -e $to/patroni/bin ] || ln -s "$programs" $to/patroni/bin
  services="$services actorcluster-patroni"
fi

if [ -e node.env ]; then
  id actorcluster >/dev/null 2>&1 || useradd --system actorcluster
  private actorcluster node secret postgres
  [ -e $to/node/web.key ] || certify
  cmp -s web.crt $to/node/web.crt || warn "the installed certificate differs from web.crt, and is kept. To replace it, run: install.sh --certificate"
  [ -e /etc/systemd/system/actorcluster@.service ] || install -m 644 actorcluster@.service /etc/systemd/system
  configure actorcluster@@name@ @name@.env <node.env
  if [ -e haproxy.cfg ]; then
    configure actorcluster-balancer haproxy.cfg <haproxy.cfg
    services="$services actorcluster-balancer"
  else
    install -D -m 644 node.conf /etc/systemd/system/actorcluster@@name@.service.d/mirror.conf
  fi
  configure actorcluster-address keepalived.conf <<END
$(sed "s/INTERFACE/$interface/" keepalived.conf)
END
  services="$services actorcluster-address"
fi

systemctl daemon-reload
# A mirror's services are restarted by hand, because the order matters there.
[ -e etcd.env ] || for service in $restarts; do systemctl try-restart "$service"; done
systemctl enable --now $services
echo "Started: ${services# }"
