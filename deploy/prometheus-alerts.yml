# Alert rules for a scrape job named "actorcluster". See docs/monitoring.md.
groups:
  - name: actorcluster
    rules:
      - alert: ActorClusterNodeDown
        expr: up{job="actorcluster"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} does not answer, or rejects the token."

      - alert: ActorClusterNodeNotServing
        expr: up{job="actorcluster"} == 1 unless on (job, instance) actorcluster_node_serving == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} is not a member, or cannot reach the database."

      - alert: ActorClusterMembersUnreachable
        expr: actorcluster_members_heard < on (job) group_left count by (job) (actorcluster_node_serving == 1)
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} does not reach all other nodes."

      - alert: ActorClusterNoController
        expr: sum by (job) (actorcluster_controllers_held) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: No node runs a controller, so schedules, backups and notifications have stopped.

      - alert: ActorClusterFindings
        expr: actorcluster_node_findings > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has diagnostic findings. The control centre lists them."

      - alert: ActorClusterCondition
        expr: max by (job, actorcluster_condition_code, actorcluster_condition_severity) (actorcluster_condition) > 0
        for: 2m
        labels: { severity: '{{ if eq $labels.actorcluster_condition_severity "fault" }}critical{{ else }}warning{{ end }}' }
        annotations:
          summary: "The condition {{ $labels.actorcluster_condition_code }} is open. actorcluster conditions says what to do."

      - alert: ActorClusterTaskFails
        expr: actorcluster_task_failing_seconds > 60
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The background task {{ $labels.actorcluster_task_name }} fails on {{ $labels.instance }}. actorcluster tasks shows why."

      - alert: ActorClusterCommandsFail
        expr: sum by (job, instance) (rate(actorcluster_room_call_duration_seconds_count{error_type=~"Timeout|Unavailable|StoreUnavailable|Faulted"}[2m])) > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "Commands to rooms fail on {{ $labels.instance }}."

      - alert: ActorClusterCommandsSlow
        expr: histogram_quantile(0.99, sum by (job, instance, le) (rate(actorcluster_room_call_duration_seconds_bucket[2m]))) > 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "More than 1 % of the commands on {{ $labels.instance }} take over a second."

      - alert: ActorClusterOverloaded
        expr: rate(actorcluster_client_overloads_total[2m]) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} rejects commands as Busy. Add nodes, or a faster database."

      - alert: ActorClusterConnectionsNearLimit
        expr: actorcluster_client_connections > 0.8 * actorcluster_client_limit
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has over 80 % of Cluster:Limits:Connections."

      - alert: ActorClusterDiskFillsUp
        expr: actorcluster_disk_free_bytes < 1e9 or predict_linear(actorcluster_disk_free_bytes[1h], 6 * 3600) < 0
        for: 15m
        labels: { severity: critical }
        annotations:
          summary: "The disk of {{ $labels.instance }} has less than 1 GB free, or is full within six hours."

      - alert: ActorClusterOneCopy
        # If one host name stands for both database servers, only earlier samples show that there should be a standby.
        expr: max by (job) (actorcluster_database_copies) < 2 and (max by (job) (actorcluster_database_hosts) > 1 or max by (job) (max_over_time(actorcluster_database_copies[7d])) > 1)
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: Commits have only one copy. Repair the standby before the primary fails too.

      - alert: ActorClusterStandbyLags
        expr: max by (job) (actorcluster_database_standby_lag_bytes) > 1e8
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: A standby lacks more than 100 MB of the write-ahead log.

      - alert: ActorClusterBackupOld
        expr: min by (job) (actorcluster_backup_age_seconds) > 26 * 3600
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The last backup is more than 26 hours old.

      - alert: ActorClusterJobsWait
        expr: sum by (job) (actorcluster_jobs_queued) > sum by (job) (actorcluster_jobs_queued offset 30m)
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: The job queue has grown for an hour.

      - alert: ActorClusterFeedLags
        expr: actorcluster_feed_lag_seconds > 60
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The feed handler {{ $labels.actorcluster_feed_name }} is more than a minute behind."

      - alert: ActorClusterSearchLags
        expr: actorcluster_search_backlog > 131072
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: The search index is far behind, so searches are slow.
