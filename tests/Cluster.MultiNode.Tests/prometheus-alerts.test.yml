# For "promtool test rules": which alerts fire on which figures.
rule_files: [prometheus-alerts.yml]
tests:
  - name: healthy
    interval: 1m
    input_series:
      - { series: 'up{job="actorcluster",instance="a"}', values: 1x120 }
      - { series: 'actorcluster_node_serving{job="actorcluster",instance="a"}', values: 1x120 }
      - { series: 'actorcluster_members_heard{job="actorcluster",instance="a"}', values: 1x120 }
      - { series: 'actorcluster_controllers_held{job="actorcluster",instance="a"}', values: 2x120 }
      - { series: 'actorcluster_node_findings{job="actorcluster",instance="a"}', values: 0x120 }
      - { series: 'actorcluster_room_call_duration_seconds_count{job="actorcluster",instance="a",error_type="OutOfOrder"}', values: 0+1x120 }
      - { series: 'actorcluster_room_call_duration_seconds_bucket{job="actorcluster",instance="a",le="1"}', values: 0+1000x120 }
      - { series: 'actorcluster_room_call_duration_seconds_bucket{job="actorcluster",instance="a",le="+Inf"}', values: 0+1001x120 }
      - { series: 'actorcluster_client_overloads_total{job="actorcluster",instance="a"}', values: 5x120 }
      - { series: 'actorcluster_client_connections{job="actorcluster",instance="a"}', values: 70x120 }
      - { series: 'actorcluster_client_limit{job="actorcluster",instance="a"}', values: 100x120 }
      - { series: 'actorcluster_disk_free_bytes{job="actorcluster",instance="a"}', values: 50000000000-1000000x120 }
      - { series: 'actorcluster_backup_age_seconds{job="actorcluster",instance="a"}', values: 3600+60x120 }
      - { series: 'actorcluster_jobs_queued{job="actorcluster",instance="a"}', values: 3x120 }
      - { series: 'actorcluster_feed_lag_seconds{job="actorcluster",instance="a"}', values: 1x120 }
      - { series: 'actorcluster_search_backlog{job="actorcluster",instance="a"}', values: 10x120 }
      - { series: 'actorcluster_task_failing_seconds{job="actorcluster",instance="a",actorcluster_task_name="mentions"}', values: 0x118 5 5 }
      - { series: 'actorcluster_database_copies{job="actorcluster",instance="a"}', values: 1x120 }
      - { series: 'actorcluster_database_hosts{job="actorcluster",instance="a"}', values: 1x120 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples: []
  - name: a restart of half a minute
    interval: 1m
    input_series:
      - { series: 'up{job="actorcluster",instance="a"}', values: 1 1 0 1 1 }
      - { series: 'actorcluster_node_serving{job="actorcluster",instance="a"}', values: 1 1 stale 1 1 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples: []
  - name: one node is down, and one is still starting
    interval: 1m
    input_series:
      - { series: 'up{job="actorcluster",instance="a"}', values: 0x5 }
      - { series: 'up{job="actorcluster",instance="b"}', values: 1x5 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - { labels: '{alertname="ActorClusterNodeDown"}', value: 1 }
          - { labels: '{alertname="ActorClusterNodeNotServing"}', value: 1 }
  - name: a broken link
    interval: 1m
    input_series:
      - { series: 'actorcluster_node_serving{job="actorcluster",instance="a"}', values: 1x10 }
      - { series: 'actorcluster_node_serving{job="actorcluster",instance="b"}', values: 1x10 }
      - { series: 'actorcluster_members_heard{job="actorcluster",instance="a"}', values: 1x10 }
      - { series: 'actorcluster_members_heard{job="actorcluster",instance="b"}', values: 2x10 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - { labels: '{alertname="ActorClusterMembersUnreachable"}', value: 1 }
  - name: a node in trouble
    interval: 1m
    input_series:
      - { series: 'actorcluster_controllers_held{job="actorcluster",instance="a"}', values: 0x20 }
      - { series: 'actorcluster_node_findings{job="actorcluster",instance="a"}', values: 1x20 }
      - { series: 'actorcluster_condition{job="actorcluster",instance="a",actorcluster_condition_code="damaged",actorcluster_condition_severity="fault"}', values: 1x20 }
      - { series: 'actorcluster_room_call_duration_seconds_count{job="actorcluster",instance="a",error_type="Timeout"}', values: 0+5x20 }
      - { series: 'actorcluster_disk_free_bytes{job="actorcluster",instance="a"}', values: 500000000x20 }
      - { series: 'actorcluster_backup_age_seconds{job="actorcluster",instance="a"}', values: 100000+60x20 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 18m
        exp_samples:
          - { labels: '{alertname="ActorClusterNoController"}', value: 1 }
          - { labels: '{alertname="ActorClusterFindings"}', value: 1 }
          - { labels: '{alertname="ActorClusterCondition"}', value: 1 }
          - { labels: '{alertname="ActorClusterCommandsFail"}', value: 1 }
          - { labels: '{alertname="ActorClusterDiskFillsUp"}', value: 1 }
          - { labels: '{alertname="ActorClusterBackupOld"}', value: 1 }
  - name: too much load
    interval: 1m
    input_series:
      - { series: 'actorcluster_room_call_duration_seconds_bucket{job="actorcluster",instance="a",le="1"}', values: 0+90x10 }
      - { series: 'actorcluster_room_call_duration_seconds_bucket{job="actorcluster",instance="a",le="5"}', values: 0+100x10 }
      - { series: 'actorcluster_room_call_duration_seconds_bucket{job="actorcluster",instance="a",le="+Inf"}', values: 0+100x10 }
      - { series: 'actorcluster_client_overloads_total{job="actorcluster",instance="a"}', values: 0+50x10 }
      - { series: 'actorcluster_client_connections{job="actorcluster",instance="a"}', values: 90x10 }
      - { series: 'actorcluster_client_limit{job="actorcluster",instance="a"}', values: 100x10 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples:
          - { labels: '{alertname="ActorClusterCommandsSlow"}', value: 1 }
          - { labels: '{alertname="ActorClusterOverloaded"}', value: 1 }
          - { labels: '{alertname="ActorClusterConnectionsNearLimit"}', value: 1 }
  - name: backlogs grow, and the disk fills quickly
    interval: 1m
    input_series:
      - { series: 'actorcluster_jobs_queued{job="actorcluster",instance="a"}', values: 0+10x120 }
      - { series: 'actorcluster_feed_lag_seconds{job="actorcluster",instance="a"}', values: 0+30x120 }
      - { series: 'actorcluster_search_backlog{job="actorcluster",instance="a"}', values: 200000x120 }
      - { series: 'actorcluster_disk_free_bytes{job="actorcluster",instance="a"}', values: 50000000000-200000000x120 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - { labels: '{alertname="ActorClusterJobsWait"}', value: 1 }
          - { labels: '{alertname="ActorClusterFeedLags"}', value: 1 }
          - { labels: '{alertname="ActorClusterSearchLags"}', value: 1 }
          - { labels: '{alertname="ActorClusterDiskFillsUp"}', value: 1 }
  - name: a background task that keeps failing
    interval: 1m
    input_series:
      - { series: 'actorcluster_task_failing_seconds{job="actorcluster",instance="a",actorcluster_task_name="mentions"}', values: 0+60x5 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - { labels: '{alertname="ActorClusterTaskFails"}', value: 1 }
  - name: a mirror whose standby is far behind
    interval: 1m
    input_series:
      - { series: 'actorcluster_database_copies{job="actorcluster",instance="a"}', values: 1x20 }
      - { series: 'actorcluster_database_hosts{job="actorcluster",instance="a"}', values: 2x20 }
      - { series: 'actorcluster_database_standby_lag_bytes{job="actorcluster",instance="a"}', values: 900000000x20 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActorClusterOneCopy"}', value: 1 }
          - { labels: '{alertname="ActorClusterStandbyLags"}', value: 1 }
  - name: a standby behind one host name is lost
    interval: 1m
    input_series:
      - { series: 'actorcluster_database_copies{job="actorcluster",instance="a"}', values: 2x10 1x10 }
      - { series: 'actorcluster_database_hosts{job="actorcluster",instance="a"}', values: 1x21 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActorClusterOneCopy"}', value: 1 }
