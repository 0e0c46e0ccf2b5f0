#!/bin/sh
# Patroni runs this to copy the primary's database: at the set-up, after a lost disk, and for "patronictl reinit".
set -eu
for argument; do
  case $argument in
    --datadir=*) data=${argument#*=} ;;
    --connstring=*) primary=${argument#*=} ;;
  esac
done

# The mirror's wal_sender_timeout is meant for commits. It would end a copy whenever the disk stalls for a few seconds.
export PGOPTIONS="-c wal_sender_timeout=10min"

# Patroni does not retry if it finds a partial copy, as after a power failure. So copy into a temporary folder, and
# rename it at the end.
rm -rf "$data.copy"
"$(dirname "$0")/bin/pg_basebackup" --pgdata="$data.copy" --wal-method=stream --checkpoint=fast --no-password --dbname="$primary"
mv -T "$data.copy" "$data"
