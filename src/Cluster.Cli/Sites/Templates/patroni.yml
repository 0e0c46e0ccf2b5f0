scope: actorcluster
name: "@name@"

restapi:
  listen: @host@:8008
  connect_address: @host@:8008
  cafile: /etc/actorcluster/ca.crt
  certfile: /etc/actorcluster/host.crt
  keyfile: /etc/actorcluster/patroni/host.key
  verify_client: required
ctl:
  cacert: /etc/actorcluster/ca.crt
  certfile: /etc/actorcluster/host.crt
  keyfile: /etc/actorcluster/patroni/host.key
# Not "etcd3": with that API, a former primary of Patroni 3.0.2 can take the lock back after a partition, and commits are lost.
etcd:
  # The other server's etcd member is left out, because it may fail together with the primary.
  hosts: @host@:2379,@witness@:2379
  use_proxies: true
  protocol: https
  cacert: /etc/actorcluster/ca.crt
  cert: /etc/actorcluster/host.crt
  key: /etc/actorcluster/patroni/host.key

bootstrap:
  # Stored in etcd at the first start. Change it later by: patronictl edit-config
  dcs:
    # Seconds. Patroni 3.2 and newer raise ttl to 20.
    ttl: 5
    loop_wait: 1
    retry_timeout: 2
    # Only a standby that has confirmed every commit is promoted. Without a standby, the primary continues alone.
    synchronous_mode: true
    # That standby may still lack any amount of write-ahead log that no commit has waited for, as after a vacuum. The
    # default limit of 1 MB would then prevent the failover.
    maximum_lag_on_failover: 1000000000000
    # The primary keeps its role while it reaches the standby, even if etcd does not respond.
    failsafe_mode: true
    # A crashed PostgreSQL is replaced by the standby, which is faster than its recovery.
    primary_start_timeout: 0
    # Seconds. By default, a primary whose shutdown hangs keeps its role for ever.
    primary_stop_timeout: 30
    postgresql:
      use_pg_rewind: true
      parameters:
        # How much write-ahead log is kept for an unavailable standby. No more than this is kept.
        wal_keep_size: 4GB
        max_slot_wal_keep_size: 4GB
        # How long commits wait for a standby that has stopped responding.
        wal_sender_timeout: 4s
        wal_receiver_timeout: 4s
        wal_retrieve_retry_interval: 1s
        # The sessions of a host that has vanished end after two minutes instead of two hours, and release their locks.
        tcp_keepalives_idle: 60
        tcp_keepalives_interval: 10
        tcp_keepalives_count: 6
  initdb:
    - encoding: UTF8
    - locale: C.UTF-8
    - data-checksums
  post_bootstrap: /etc/actorcluster/patroni/bin/psql --quiet --set ON_ERROR_STOP=1 --file /etc/actorcluster/patroni/create.sql

postgresql:
  listen: @host@:5432
  connect_address: @host@:5432
  data_dir: /var/lib/actorcluster-postgres/data
  bin_dir: /etc/actorcluster/patroni/bin
  pgpass: /run/actorcluster-postgres/pgpass
  use_unix_socket: true
  use_unix_socket_repl: true
  create_replica_methods:
    - copy
  copy:
    command: /bin/sh /etc/actorcluster/patroni/copy.sh
  # The primary has every acknowledged commit, so it is safe to delete and recopy a former primary that cannot be
  # rewound.
  remove_data_directory_on_rewind_failure: true
  authentication:
    superuser:
      username: postgres
    replication:
      username: replicator
      password: "@replicator_password@"
      sslmode: verify-full
      sslrootcert: /etc/actorcluster/ca.crt
    rewind:
      username: rewinder
      password: "@rewinder_password@"
      sslmode: verify-full
      sslrootcert: /etc/actorcluster/ca.crt
  parameters:
    unix_socket_directories: /run/actorcluster-postgres
    password_encryption: scram-sha-256
    ssl: "on"
    ssl_cert_file: /etc/actorcluster/host.crt
    ssl_key_file: /etc/actorcluster/patroni/host.key
  pg_hba:
    - local all postgres peer
    - local replication replicator scram-sha-256
    - hostssl all,replication actorcluster,replicator,rewinder @host@/32 scram-sha-256
    - hostssl all,replication actorcluster,replicator,rewinder @other@/32 scram-sha-256

watchdog:
  mode: "off"
