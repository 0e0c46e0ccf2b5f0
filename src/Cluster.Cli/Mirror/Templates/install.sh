#!/bin/sh
# Installs and starts the mirror's services on @name@ (@host@). Run it there as root.
#   install.sh            for a new mirror
#   install.sh --replace  for a host that has lost its disk, while the other two run
set -eu
cd "$(dirname "$0")"
to=/etc/actorcluster
fail() { echo "install.sh: $1" >&2; exit 1; }
need() { command -v "$1" >/dev/null || fail "$1 is missing. Run: apt-get install $2"; }
private() { # a user, a folder, and the files that only this user reads
  owner=$1 folder=$to/$2
  shift 2
  install -d -m 700 -o "$owner" "$folder"
  install -m 600 -o "$owner" "$@" "$folder"
}
case ${1:-} in "" | --replace) ;; *) fail "'$1' is not known; there is only --replace." ;; esac
[ "$(id -u)" = 0 ] || fail "run it as root."
need ip iproute2
interface=$(ip -o -4 address show to @host@/32 | awk '{ print $2; exit }')
[ -n "$interface" ] || fail "these are the files of @host@, and this machine does not have that address."
need etcd etcd-server
etcd --version | grep -q '^etcd Version: 3\.[45]\.' || fail "etcd is not of version 3.4 or 3.5, which have the API that Patroni uses here."
[ ! -e $to/ca.crt ] || cmp -s ca.crt $to/ca.crt || fail "this machine has the files of another mirror in $to."
if [ -e patroni.yml ]; then
  need patroni patroni
  need keepalived keepalived
  need curl curl
  programs=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1)
  need "$programs/initdb" postgresql
fi

install -d -m 755 $to
install -m 644 ca.crt host.crt $to
private etcd etcd host.key etcd.env
install -m 644 actorcluster-*.service /etc/systemd/system
services=actorcluster-etcd

if [ "${1:-}" = --replace ]; then
  need etcdctl etcd-client
  [ ! -e /var/lib/actorcluster-etcd/member ] || fail "this host still has its data, so it needs no --replace."
  ask() { ETCDCTL_API=3 etcdctl --endpoints @peers@ --cacert ca.crt --cert host.crt --key host.key "$@"; }
  former=$(ask member list | awk -F ', ' '$4 == "https://@host@:2380" { print $1 }')
  [ -z "$former" ] || ask member remove "$former"
  ask member add @name@ --peer-urls https://@host@:2380 >/dev/null
  sed -i 's/^ETCD_INITIAL_CLUSTER_STATE=.*/ETCD_INITIAL_CLUSTER_STATE=existing/' $to/etcd/etcd.env
fi

if [ -e patroni.yml ]; then
  private postgres patroni host.key patroni.yml create.sql
  [ -e $to/patroni/bin ] || ln -s "$programs" $to/patroni/bin
  sed "s/INTERFACE/$interface/" keepalived.conf | install -m 644 /dev/stdin $to/keepalived.conf
  id actorcluster >/dev/null 2>&1 || useradd --system actorcluster
  private actorcluster node secret postgres
  [ -e $to/node/web.key ] || private actorcluster node web.crt web.key
  [ -e /etc/systemd/system/actorcluster@.service ] || install -m 644 actorcluster@.service /etc/systemd/system
  install -m 644 --backup=numbered node.env $to/@name@.env
  install -D -m 644 node.conf /etc/systemd/system/actorcluster@@name@.service.d/mirror.conf
  services="$services actorcluster-patroni actorcluster-address"
fi

systemctl daemon-reload
systemctl enable --now $services
echo "Started: $services"
