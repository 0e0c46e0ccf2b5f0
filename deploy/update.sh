#!/bin/sh
# Replaces this machine's server and tool with the version in the current folder, and waits until the node is ready.
# Run it as root, on one machine at a time. See "Deploy a new version" in docs/production.md.
set -eu

# The node's own settings file is the one that says where the node listens. It is named after the node.
settings=$(grep -l '^URLS=' /etc/actorcluster/*.env)
name=$(basename "$settings" .env)
url=$(sed -n 's/^URLS=//p' "$settings")

# Check and copy the new version first, so that an incomplete folder or a full disk leaves the node running.
ls "$PWD/app/Server" "$PWD/tool/actorcluster.dll"
sha256sum --quiet --strict -c SHA256SUMS
rm -rf /opt/actorcluster-next
mkdir /opt/actorcluster-next
cp -r app tool /opt/actorcluster-next
chmod -R a+rX /opt/actorcluster-next

# Replace whole folders, because a leftover settings file of the old version would stay in force.
systemctl stop "actorcluster@$name"
rm -rf /opt/actorcluster /opt/actorcluster-tool
mv /opt/actorcluster-next/app /opt/actorcluster
mv /opt/actorcluster-next/tool /opt/actorcluster-tool
echo "$(date -Is) $PWD" >> /var/log/actorcluster-deployments
systemctl start "actorcluster@$name"

# If the node is not ready within a minute, its journal says why.
curl --fail --retry 30 --retry-delay 2 --retry-all-errors "$url/health/ready"
