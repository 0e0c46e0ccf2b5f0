#!/usr/bin/env bash
# Installs the tools from npm, unless those of package-lock.json are there.
set -u
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../.." || exit 2
cmp -s package-lock.json node_modules/.installed-lock && exit
if ! output=$(npm ci --ignore-scripts 2>&1); then
  printf '%s\nbrowser: npm ci failed; it needs Node.js 26, npm, and a registry.\n' "$output" >&2
  exit 1
fi
cp package-lock.json node_modules/.installed-lock
