#!/usr/bin/env bash
# Checks the browser SDK: lint, types, the npm package, the store, and the elements in Chromium.
# Needs a Release build of the sample and the tool. Ends with "N passed, N failed".
# ./run.sh --without-browser: leaves out the tests in Chromium.
# ./run.sh --long: instead, the cases that need several nodes.
set -u
root=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../.." && pwd) || exit 2
cd "$root" || exit 2
case "$*" in "" | --without-browser | --long) ;; *) echo "browser: '$*' is not known; there are --without-browser and --long." >&2; exit 2 ;; esac
work=$(mktemp -d) || exit 2
trap 'rm -rf "$work"' EXIT

tests/browser/install.sh || { echo "0 passed, 1 failed"; exit 1; }

# Each check prints "ok NAME" or "failed NAME: why".
check() { # name, command
  local output
  if output=$("${@:2}" 2>&1); then echo "ok $1"; else printf 'failed %s:\n%s\n' "$1" "$output"; fi
}
cases() { # script, arguments. The limit only ends a script that hangs: beside the linters, the longest needs minutes.
  local output
  output=$(timeout --kill-after=5 600 node "tests/browser/$1" "${@:2}" 2>&1) || grep -q '^failed ' <<<"$output" ||
    echo "failed $1: it did not end as it should."
  echo "$output"
}
report() {
  cat "$work"/*.log
  passed=$(cat "$work"/*.log | grep -c '^ok ')
  failed=$(cat "$work"/*.log | grep -c '^failed ')
  echo "$passed passed, $failed failed"
  [ "$failed" = 0 ]
  exit
}

if [ "$*" = --long ]; then
  cases removal.mjs >"$work/long.log"
  report
fi

{
  check "ESLint" node_modules/.bin/eslint --max-warnings 0 .
  check "the types of the source" node_modules/typescript-7/bin/tsc -p .
  check "the types of the service worker" node_modules/typescript-7/bin/tsc -p src/Cluster.WebPush
  check "the copies of other projects" node build/vendor.mjs --check
  check "the bundle of the NuGet package" node build/bundle.mjs --check
  check "the chart of the benchmarks" node bench/chart.mjs --check
  cases texts.mjs
  cases markdown.mjs
  cases rules.mjs
  cases converters.mjs "$work"
  cases unread.mjs
  cases timeline.mjs
  cases membership.mjs
  cases recount.mjs
  cases profiles.mjs
  cases location.mjs
  cases news.mjs
  cases arrangement.mjs
  cases package.mjs "$work"
  cases store.mjs
  cases store-model.mjs
  [ $# = 1 ] || cases live.mjs
} >"$work/static.log" &
{
  cases restore.mjs
  [ $# = 1 ] || { cases element.mjs; cases notifications.mjs; cases react.mjs "$work"; cases targets.mjs 5000; }
} >"$work/element.log"
wait

report
