#!/bin/sh
# Installs and starts the mirror's services on @name@ (@host@). Run it there as root.
#   install.sh                for a new mirror
#   install.sh --replace      for a host that has lost its disk, while the other two run
#   install.sh --certificate  takes a renewed web.crt and web.key from this folder, and restarts the node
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
case ${1:-} in "" | --replace | --certificate) ;; *) fail "'$1' is not known; there are --replace and --certificate." ;; esac
[ "$(id -u)" = 0 ] || fail "run it as root."
need ip iproute2
interface=$(ip -o -4 address show to @host@/32 | awk '{ print $2; exit }')
[ -n "$interface" ] || fail "these are the files of @host@, and this machine does not have that address."
need etcd etcd-server
need etcdctl etcd-client
etcd --version | grep -q '^etcd Version: 3\.[45]\.' || fail "etcd is not of version 3.4 or 3.5, which have the API that Patroni uses here."
[ ! -e $to/ca.crt ] || cmp -s ca.crt $to/ca.crt || fail "this machine has the files of another mirror in $to."
if [ -e patroni.yml ]; then
  need patroni patroni
  need keepalived keepalived
  need curl curl
  programs=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1)
  need "$programs/initdb" postgresql
  need openssl openssl
  [ "$(openssl x509 -in web.crt -noout -pubkey)" = "$(openssl pkey -in web.key -passin pass: -pubout)" ] ||
    fail "web.key is not the key of web.crt. Both must be PEM files, the key without a password."
fi

if [ "${1:-}" = --certificate ]; then
  [ -e $to/node/web.key ] || fail "no node is installed here. Only the two servers have the site's certificate."
  private actorcluster node web.crt web.key
  systemctl try-restart actorcluster@@name@
  echo "The certificate is installed, and a running node is restarted. Wait until it is ready before you do the other server."
  exit
fi

# etcd creates member/ even if the other members reject it, so only its write-ahead log shows that it has been a member.
if [ -e /var/lib/actorcluster-etcd/member/wal ]; then
  [ "${1:-}" != --replace ] || fail "this host still has its data, so it needs no --replace."
elif [ "${1:-}" != --replace ] && ask member list 2>/dev/null | grep -qF ", https://@host@:2379"; then
  fail "the other hosts know this one, but its data is gone. Run: install.sh --replace"
fi
[ "$(timedatectl show --property NTPSynchronized --value 2>/dev/null)" != no ] ||
  warn "the clock is not synchronized, and clocks that differ by seconds cause failovers. Run: apt-get install chrony"

install -d -m 755 $to
install -m 644 ca.crt host.crt $to
private etcd etcd host.key etcd.env
install -m 644 actorcluster-*.service /etc/systemd/system
services=actorcluster-etcd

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
  sed "s/INTERFACE/$interface/" keepalived.conf | install -m 644 /dev/stdin $to/keepalived.conf
  id actorcluster >/dev/null 2>&1 || useradd --system actorcluster
  private actorcluster node secret postgres
  [ -e $to/node/web.key ] || private actorcluster node web.crt web.key
  cmp -s web.crt $to/node/web.crt || warn "the installed certificate differs from web.crt, and is kept. To replace it, run: install.sh --certificate"
  [ -e /etc/systemd/system/actorcluster@.service ] || install -m 644 actorcluster@.service /etc/systemd/system
  install -m 644 --backup=numbered node.env $to/@name@.env
  install -D -m 644 node.conf /etc/systemd/system/actorcluster@@name@.service.d/mirror.conf
  services="$services actorcluster-patroni actorcluster-address"
fi

systemctl daemon-reload
systemctl enable --now $services
echo "Started: $services"
