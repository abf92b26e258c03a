# SPDX-License-Identifier: GPL-2.0-or-later
# promtool test rules: what must be told, and when not.
rule_files: [gaussha.rules.yml]
evaluation_interval: 15s
tests:
  - interval: 15s
    input_series:
      - {series: 'gaussha_has_primary{database="db",cluster_name="sales",instance="n1"}', values: "0x8"}
      - {series: 'gaussha_has_primary{database="db",cluster_name="shop",instance="m1"}', values: "1x8"}
    alert_rule_test:
      - eval_time: 1m
        alertname: GausshaNoPrimary
        exp_alerts:
          - exp_labels: {severity: critical, database: db, cluster_name: sales}
            exp_annotations:
              summary: "sales: db has no primary"
              description: "gaussha status says who may be promoted, and for whom it is waited."
  - interval: 15s
    input_series:
      - {series: 'gaussha_writes_waiting_seconds{database="db",instance="n1"}', values: "0+15x8"}
    alert_rule_test:
      - {eval_time: 30s, alertname: GausshaWritesWait, exp_alerts: []}
      - eval_time: 1m
        alertname: GausshaWritesWait
        exp_alerts:
          - exp_labels: {severity: critical, database: db}
            exp_annotations:
              summary: "writes to db wait"
              description: "The first line of gaussha status says why."
  - interval: 15s
    input_series:
      - {series: 'gaussha_node_defect{database="db",node="n2",instance="n1",kind="directory",cause="/a is missing",remedy="mount the disk"}', values: "1x20"}
    alert_rule_test:
      - {eval_time: 1m, alertname: GausshaNodeDefect, exp_alerts: []}
      - eval_time: 3m
        alertname: GausshaNodeDefect
        exp_alerts:
          - exp_labels: {severity: warning, database: db, node: n2, kind: directory, remedy: mount the disk}
            exp_annotations:
              summary: "n2 could not serve db, or not after a restart"
              description: "gaussha status names the cause; mount the disk."
  - interval: 15s
    input_series:
      - {series: 'gaussha_has_primary{database="db",instance="n1"}', values: "0x40"}
      - {series: 'gaussha_region_leads{database="db",instance="n1"}', values: "0x40"}
      - {series: 'gaussha_region_other_answers{database="db",instance="n1"}', values: "1x40"}
      - {series: 'gaussha_region_lag_seconds{database="db",instance="n1"}', values: "0x20 90x20"}
    alert_rule_test:
      - {eval_time: 4m, alertname: GausshaNoPrimary, exp_alerts: []}
      - {eval_time: 4m, alertname: GausshaRegionLags, exp_alerts: []}
      - eval_time: 9m
        alertname: GausshaRegionLags
        exp_alerts:
          - exp_labels: {severity: warning, database: db}
            exp_annotations:
              summary: "the second region of db does not answer, or lacks recent commits"
              description: "gaussha status in both regions says why."
  - interval: 15s
    input_series:
      - {series: 'gaussha_has_primary{database="db",instance="n1"}', values: "1x4 0x20"}
      - {series: 'gaussha_has_primary{database="db",instance="n2"}', values: "1x4 0x20"}
      - {series: 'gaussha_takeover_safe{database="db",instance="n1"}', values: "0x24"}
      - {series: 'gaussha_promotions_paused{database="db",instance="n1"}', values: "1x24"}
      - {series: 'gaussha_node_running{database="db",node="n3",instance="n1"}', values: "0x24"}
      - {series: 'gaussha_keeper_answers{instance="n3"}', values: "0x24"}
      - {series: 'gaussha_waits_for_rearm{database="db",instance="n1"}', values: "0x24"}
      - {series: 'gaussha_metadatabase_reached{database="db",instance="n1"}', values: "0x60"}
      - {series: 'gaussha_metadatabase_reached{database="db",instance="n2"}', values: "1x4 0x60"}
      - {series: 'gaussha_node_lag_bytes{database="db",node="n2",instance="n1"}', values: "1000x24"}
    alert_rule_test:
      - eval_time: 2m
        alertname: GausshaKeeperSilent
        exp_alerts:
          - exp_labels: {severity: warning, instance: n3}
            exp_annotations:
              summary: "the keeper of n3 does not answer"
              description: "systemctl status gausshad there; without it its database cannot be promoted."
      - {eval_time: 4m, alertname: GausshaWaitsForRearm, exp_alerts: []}
      - {eval_time: 11m, alertname: GausshaMetadatabaseAway, exp_alerts: []}
      - eval_time: 12m
        alertname: GausshaMetadatabaseAway
        exp_alerts:
          - exp_labels: {severity: warning, database: db}
            exp_annotations:
              summary: "no node reaches the metadatabase of db"
              description: "gaussha status says why; the newest 32 events wait on every node."
      - {eval_time: 45s, alertname: GausshaNoPrimary, exp_alerts: []}
      - eval_time: 2m
        alertname: GausshaNoPrimary
        exp_alerts:
          - exp_labels: {severity: critical, database: db}
            exp_annotations:
              summary: "db has no primary"
              description: "gaussha status says who may be promoted, and for whom it is waited."
      - {eval_time: 4m, alertname: GausshaNobodyWouldTakeOver, exp_alerts: []}
      - {eval_time: 4m, alertname: GausshaStandbyLags, exp_alerts: []}
      - eval_time: 3m
        alertname: GausshaNodeDown
        exp_alerts:
          - exp_labels: {severity: warning, database: db, node: n3}
            exp_annotations:
              summary: "db does not run on n3, or its keeper is not heard"
  - interval: 15s
    input_series:
      - {series: 'gaussha_record_term{database="db",instance="n1"}', values: "7x40 8x60"}
      - {series: 'gaussha_node_disk_percent{database="db",node="n2",instance="n1"}', values: "84x20 85x60"}
      - {series: 'gaussha_node_replay_paused{database="db",node="n2",instance="n1"}', values: "1x280"}
      - {series: 'gaussha_wal_disk_full_seconds{database="db",instance="n1"}', values: "7200x24 1800x20"}
      - {series: 'gaussha_node_archive_late_seconds{database="db",node="n1",instance="n1"}', values: "300x24 480x20"}
      - {series: 'gaussha_node_read_only{database="db",node="n1",instance="n1"}', values: "1x60"}
      - {series: 'gaussha_node_read_only{database="db",node="n2",instance="n1"}', values: "1x60"}
      - {series: 'gaussha_node_primary{database="db",node="n1",instance="n1"}', values: "1x60"}
      - {series: 'gaussha_node_primary{database="db",node="n2",instance="n1"}', values: "0x60"}
    alert_rule_test:
      - {eval_time: 9m, alertname: GausshaNewPrimary, exp_alerts: []}
      - eval_time: 11m
        alertname: GausshaNewPrimary
        exp_alerts:
          - exp_labels: {severity: info, database: db}
            exp_annotations:
              summary: "db has had a new primary in the last five minutes"
              description: "gaussha history says which, and why."
      - {eval_time: 20m, alertname: GausshaNewPrimary, exp_alerts: []}
      - {eval_time: 50m, alertname: GausshaReplayPaused, exp_alerts: []}
      - eval_time: 65m
        alertname: GausshaReplayPaused
        exp_alerts:
          - exp_labels: {severity: warning, database: db, node: n2}
            exp_annotations:
              summary: "replay of db is paused on n2, which can delay a failover"
              description: "select pg_xlog_replay_resume() there."
      - {eval_time: 5m, alertname: GausshaDiskFills, exp_alerts: []}
      - eval_time: 8m
        alertname: GausshaDiskFills
        exp_alerts:
          - exp_labels: {severity: warning, database: db, node: n2}
            exp_annotations:
              summary: "the disk of db on n2 is 85 % full"
      - {eval_time: 5m, alertname: GausshaWalPilesUp, exp_alerts: []}
      - eval_time: 10m
        alertname: GausshaWalPilesUp
        exp_alerts:
          - exp_labels: {severity: warning, database: db}
            exp_annotations:
              summary: "WAL of db piles up, and would fill the disk in 30m 0s"
      - {eval_time: 5m, alertname: GausshaArchiveLate, exp_alerts: []}
      - eval_time: 9m
        alertname: GausshaArchiveLate
        exp_alerts:
          - exp_labels: {severity: warning, database: db, node: n1}
            exp_annotations:
              summary: "n1 has not archived WAL of db for 8m 0s, and keeps it"
      - eval_time: 2m
        alertname: GausshaReadOnly
        exp_alerts:
          - exp_labels: {severity: critical, database: db, node: n1}
            exp_annotations:
              summary: "db takes no writes: default_transaction_read_only is on on n1"
  - interval: 15s
    input_series:
      - {series: 'gaussha_takeover_seconds{database="db",instance="n1"}', values: "5x8 90x12"}
      - {series: 'gaussha_node_replay_age_seconds{database="db",node="n2",instance="n1"}', values: "20x20"}
      - {series: 'gaussha_takeover_seconds{database="tolerant",instance="n1"}', values: "63x20"}
      - {series: 'gaussha_node_replay_age_seconds{database="tolerant",node="n2",instance="n1"}', values: "0x20"}
    alert_rule_test:
      - {eval_time: 2m, alertname: GausshaTakeoverSlow, exp_alerts: []}
      - eval_time: 5m
        alertname: GausshaTakeoverSlow
        exp_alerts:
          - exp_labels: {severity: warning, database: db}
            exp_annotations:
              summary: "a takeover of db would take 1m 30s"
              description: "The last line of gaussha status names the standby that replays late."
  - interval: 15s
    input_series:
      - {series: 'gaussha_finding{database="db",node="n1",id="archive_late",severity="fault",instance="n1"}', values: "1x60"}
      - {series: 'gaussha_finding{database="db",node="n1",id="archive_late",severity="fault",instance="n2"}', values: "1x60"}
      - {series: 'gaussha_finding{database="db",node="n2",id="data_disk_fills",severity="warning",instance="n1"}', values: "1x30 0x30"}
      - {series: 'gaussha_finding{database="db",node="",id="kept_copy",severity="note",instance="n1"}', values: "1x60"}
      - {series: 'gaussha_node_disk_percent{database="db",node="n2",instance="n1"}', values: "90x60"}
    alert_rule_test:
      - eval_time: 2m
        alertname: GausshaFault
        exp_alerts:
          - exp_labels: {severity: critical, database: db, node: n1, id: archive_late}
            exp_annotations:
              summary: "db has the fault archive_late"
              description: "gaussha check has the cause and the remedy."
      - {eval_time: 2m, alertname: GausshaWarning, exp_alerts: []}
      - eval_time: 6m
        alertname: GausshaWarning
        exp_alerts:
          - exp_labels: {severity: warning, database: db, node: n2, id: data_disk_fills}
            exp_annotations:
              summary: "db has the warning data_disk_fills"
              description: "gaussha check has the cause and the remedy."
      - eval_time: 6m
        alertname: GausshaDiskFills
        exp_alerts:
          - exp_labels: {severity: warning, database: db, node: n2}
            exp_annotations:
              summary: "the disk of db on n2 is 90 % full"
      # The warning has been accepted.
      - {eval_time: 10m, alertname: GausshaWarning, exp_alerts: []}
      - {eval_time: 10m, alertname: GausshaDiskFills, exp_alerts: []}
