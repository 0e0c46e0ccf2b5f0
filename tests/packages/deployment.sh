#!/usr/bin/env bash
# Runs deploy/update.sh and the manual's block that rebuilds a machine, as its second machine would. The current folder
# stands for that machine's root, and systemctl and curl only record their arguments.
set -eu
page=$1 script=$2 machine=$PWD
on_machine() { sed -E "s# /(opt|etc|var)/# $machine/\1/#g"; }
block() { # heading
  awk -v heading="## $1" '$0 == heading {found=1} found && /^```sh/ {on=1; next} on && /^```/ {exit} on' "$page" | on_machine
}
run() { (cd "$2" && eval "$(block "$1")"); } # heading, folder
deploy() { (cd "$1" && PATH=$machine/bin:$PATH ./update.sh); }
stand_in() { printf '#!/usr/bin/env bash\n%s\n' "$2" >"bin/$1" && chmod +x "bin/$1"; } # program, its code
expect() { [ "$(cat "${@:2}" | xargs)" = "$1" ] || { echo "${*:2}: not '$1'"; return 1; }; }

mkdir -p bin clone/deploy opt var/log etc/actorcluster etc/systemd/system empty
stand_in systemctl 'echo "$*" >>../calls'
stand_in curl 'echo "${*: -1}" >>../calls'
[ -x "$script" ]
on_machine <"$script" >clone/deploy/update.sh
chmod +x clone/deploy/update.sh
cp clone/deploy/update.sh empty
echo installed | tee etc/actorcluster/cluster.env >etc/systemd/system/actorcluster@.service
echo URLS=http://10.0.0.2:8080 >etc/actorcluster/two.env
for folder in release release-2 release-3; do
  mkdir -p $folder/{app,tool}
  echo $folder | tee $folder/app/{Server,only-in-$folder} >$folder/tool/actorcluster.dll
  (cd clone && eval "$(block "1. Publish" | grep -E 'update\.sh|sha256sum' | sed "s#\.\./release#../$folder#")")
done
touch release/{haproxy.cfg,cluster.env}

deploy release-2
expect "stop actorcluster@two start actorcluster@two http://10.0.0.2:8080/health/ready" calls
for folder in release release-3 release-2; do
  deploy $folder
  expect "$folder $folder $folder" opt/actorcluster/* opt/actorcluster-tool/*
done
[[ $(tail -n 1 var/log/actorcluster-deployments) == *" $machine/release-2" ]]

: >calls
if deploy empty; then exit 1; fi
rm release-3/app/only-in-release-3 # As after an interrupted copy.
if deploy release-3; then exit 1; fi
stand_in cp false # As on a full disk.
if deploy release; then exit 1; fi
rm bin/cp
expect "" calls

run "Rebuild a machine" release
expect "release-2 release-2 installed installed" rebuild-*/{app/Server,tool/actorcluster.dll,cluster.env,actorcluster@.service}
deploy rebuild-*
