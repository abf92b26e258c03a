# SPDX-License-Identifier: GPL-2.0-or-later
# Alerts on what `gaussha metrics` tells of each node; README.md beside it.
#
# The rules drop only the labels that they must ("without", "ignoring"), so that
# cluster_name and the labels that a site adds keep the clusters apart.
groups:
  - name: gaussha
    rules:
      - alert: GausshaFault
        expr: max without (instance) (gaussha_finding{severity="fault"}) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ with $labels.cluster_name }}{{ . }}: {{ end }}{{ $labels.database }} has the fault {{ $labels.id }}"
          description: "gaussha check has the cause and the remedy."
      - alert: GausshaWarning
        expr: max without (instance) (gaussha_finding{severity="warning"}) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ with $labels.cluster_name }}{{ . }}: {{ end }}{{ $labels.database }} has the warning {{ $labels.id }}"
          description: "gaussha check has the cause and the remedy."
      - alert: GausshaNoPrimary
        expr: max without (instance) (gaussha_has_primary) == 0 unless max without (instance) (gaussha_region_leads) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ with $labels.cluster_name }}{{ . }}: {{ end }}{{ $labels.database }} has no primary"
          description: "gaussha status says who may be promoted, and for whom it is waited."
      - alert: GausshaWritesWait
        expr: max without (instance) (gaussha_writes_waiting_seconds) > 30
        labels: {severity: critical}
        annotations:
          summary: "{{ with $labels.cluster_name }}{{ . }}: {{ end }}writes to {{ $labels.database }} wait"
          description: "The first line of gaussha status says why."
      - alert: GausshaNoView
        expr: gaussha_view_active == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ with $labels.cluster_name }}{{ . }}: {{ end }}the keeper of {{ $labels.instance }} may decide nothing for {{ $labels.database }}"
          description: "It is in a minority, or alone, or its vote is missing: corosync-quorumtool."
      - alert: GausshaKeeperSilent
        expr: gaussha_keeper_answers == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "the keeper of {{ $labels.instance }} does not answer"
          description: "systemctl status gausshad there; without it its database cannot be promoted."
      - alert: GausshaTwoPrimaries
        expr: sum without (node) (gaussha_node_primary) > 1
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "{{ with $labels.cluster_name }}{{ . }}: {{ end }}{{ $labels.database }} has two primaries"
          description: "Only one of them can acknowledge; the other is ended after double_primary_timeout."
      - alert: GausshaNobodyWouldTakeOver
        expr: max without (instance) (gaussha_takeover_safe) == 0 and max without (instance) (gaussha_promotions_paused) == 0 unless max without (instance) (gaussha_region_leads) == 0 unless ignoring (instance, node, id, severity) gaussha_finding{id="failover_unsafe"} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ with $labels.cluster_name }}{{ . }}: {{ end }}nobody would take over from the primary of {{ $labels.database }}"
          description: "The last line of gaussha status says why."
      - alert: GausshaTakeoverSlow
        expr: max without (instance) (gaussha_takeover_seconds) > 30 and max without (instance, node) (gaussha_node_replay_age_seconds) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ with $labels.cluster_name }}{{ . }}: {{ end }}a takeover of {{ $labels.database }} would take {{ $value | humanizeDuration }}"
          description: "The last line of gaussha status names the standby that replays late."
      - alert: GausshaNodeDefect
        expr: max without (instance, cause) (gaussha_node_defect) == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ with $labels.cluster_name }}{{ . }}: {{ end }}{{ $labels.node }} could not serve {{ $labels.database }}, or not after a restart"
          description: "gaussha status names the cause; {{ $labels.remedy }}."
      - alert: GausshaRegionLags
        expr: max without (instance) (gaussha_region_other_answers) == 0 or min without (instance) (gaussha_region_lag_seconds) > 60 or max without (instance) (gaussha_region_other_answers) unless max without (instance) (gaussha_region_lag_seconds)
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ with $labels.cluster_name }}{{ . }}: {{ end }}the second region of {{ $labels.database }} does not answer, or lacks recent commits"
          description: "gaussha status in both regions says why."
      - alert: GausshaNodeDown
        expr: min without (instance) (gaussha_node_running) == 0 or min without (instance) (gaussha_node_heard) == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ with $labels.cluster_name }}{{ . }}: {{ end }}{{ $labels.database }} does not run on {{ $labels.node }}, or its keeper is not heard"
      - alert: GausshaStandbyLags
        expr: max without (instance) (gaussha_node_lag_bytes) > 64 * 1024 * 1024
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ with $labels.cluster_name }}{{ . }}: {{ end }}the standby {{ $labels.node }} of {{ $labels.database }} is {{ $value | humanize1024 }}B behind"
      - alert: GausshaStandbyReplaysLate
        expr: max without (instance) (gaussha_node_replay_age_seconds) > 300
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ with $labels.cluster_name }}{{ . }}: {{ end }}the standby {{ $labels.node }} of {{ $labels.database }} replays {{ $value | humanizeDuration }} late"
      - alert: GausshaReplayPaused
        expr: max without (instance) (gaussha_node_replay_paused) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ with $labels.cluster_name }}{{ . }}: {{ end }}replay of {{ $labels.database }} is paused on {{ $labels.node }}, which can delay a failover"
          description: "select pg_xlog_replay_resume() there."
      - alert: GausshaNewPrimary
        expr: max without (instance) (gaussha_record_term) > max without (instance) (gaussha_record_term offset 5m)
        labels: {severity: info}
        annotations:
          summary: "{{ with $labels.cluster_name }}{{ . }}: {{ end }}{{ $labels.database }} has had a new primary in the last five minutes"
          description: "gaussha history says which, and why."
      - alert: GausshaDiskFills
        expr: max without (instance) (gaussha_node_disk_percent) >= 85 unless ignoring (instance, node, id, severity) gaussha_finding{id="data_disk_fills"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ with $labels.cluster_name }}{{ . }}: {{ end }}the disk of {{ $labels.database }} on {{ $labels.node }} is {{ $value }} % full"
      - alert: GausshaArchiveLate
        expr: max without (instance) (gaussha_node_archive_late_seconds) > 300
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ with $labels.cluster_name }}{{ . }}: {{ end }}{{ $labels.node }} has not archived WAL of {{ $labels.database }} for {{ $value | humanizeDuration }}, and keeps it"
      - alert: GausshaWalPilesUp
        expr: min without (instance) (gaussha_wal_disk_full_seconds) < 3600 unless ignoring (instance, node, id, severity) gaussha_finding{id="wal_kept"} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ with $labels.cluster_name }}{{ . }}: {{ end }}WAL of {{ $labels.database }} piles up, and would fill the disk in {{ $value | humanizeDuration }}"
      - alert: GausshaReadOnly
        expr: max without (instance) (gaussha_node_read_only) == 1 and max without (instance) (gaussha_node_primary) == 1 unless ignoring (instance, node, id, severity) gaussha_finding{id="read_only"} == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ with $labels.cluster_name }}{{ . }}: {{ end }}{{ $labels.database }} takes no writes: default_transaction_read_only is on on {{ $labels.node }}"
      - alert: GausshaOldRulesStay
        expr: max without (instance) (gaussha_record_rules) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ with $labels.cluster_name }}{{ . }}: {{ end }}a change of who must have a commit of {{ $labels.database }} does not end"
      - alert: GausshaPausedForLong
        expr: max without (instance) (gaussha_promotions_paused) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ with $labels.cluster_name }}{{ . }}: {{ end }}promotions of {{ $labels.database }} have been paused for an hour: gaussha resume"
      - alert: GausshaWaitsForRearm
        expr: max without (instance) (gaussha_waits_for_rearm) == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ with $labels.cluster_name }}{{ . }}: {{ end }}{{ $labels.database }} has failed over once, and will not again before gaussha rearm"
      - alert: GausshaMetadatabaseAway
        expr: max without (instance) (gaussha_metadatabase_reached) == 0 unless ignoring (instance, node, id, severity) gaussha_finding{id="metadatabase"} == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ with $labels.cluster_name }}{{ . }}: {{ end }}no node reaches the metadatabase of {{ $labels.database }}"
          description: "gaussha status says why; the newest 32 events wait on every node."
