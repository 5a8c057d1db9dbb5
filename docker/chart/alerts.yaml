# The alerts that docs/operating/metrics.md recommends.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: parley
  labels: {app: parley}
spec:
  groups:
    - name: parley
      rules:
        - alert: ParleyUnreachable
          # The manual names the job parley, and the Prometheus operator names it after the service.
          # A node that is down reports none of the metrics below.
          expr: up{job=~"parley|parley-members"} == 0 or absent(up{job=~"parley|parley-members"})
          for: 5m
          annotations: {summary: "Prometheus cannot scrape {{ or $labels.pod $labels.instance \"any node\" }}. The node is down, or it refuses other machines because it lacks TLS or enforced access control."}
        - alert: ParleyNotReady
          expr: parley_ready == 0
          for: 5m
          annotations: {summary: "{{ or $labels.pod $labels.instance }} is not ready to serve requests. Run parley doctor."}
        - alert: ParleyWritesRefused
          # The two excluded reasons have alerts of their own.
          expr: parley_writes_refused{reason!~"not-ready|disk-stalled"} == 1
          for: 3m
          annotations: {summary: "{{ or $labels.pod $labels.instance }} refuses writes: {{ $labels.reason }}. Run parley doctor."}
        - alert: ParleyDiskStalled
          expr: parley_disk_stalled == 1
          annotations: {summary: "The disk of {{ or $labels.pod $labels.instance }} has stalled. Check its volume."}
        - alert: ParleyDiskSlow
          expr: histogram_quantile(0.99, rate(parley_disk_fsync_seconds_bucket{files="zookeeper"}[5m])) > 0.5
          for: 10m
          annotations: {summary: "Fsyncs on {{ or $labels.pod $labels.instance }} take longer than half a second."}
        - alert: ParleyFilesBlocked
          expr: parley_disk_oldest_call_seconds > 30
          annotations: {summary: "{{ or $labels.pod $labels.instance }} cannot write these files: {{ $labels.files }}."}
        - alert: ParleyVoterDown
          expr: parley_voters_live < parley_voters
          for: 15m
          annotations: {summary: "A voter is down. See /v1/health on {{ or $labels.pod $labels.instance }} for its name."}
        - alert: ParleyNoFailureTolerated
          expr: parley_failures_tolerated == 0 and parley_voters > 1
          for: 5m
          annotations: {summary: "One more node failure could stop all writes. Run parley doctor for details."}
        - alert: ParleyHistoryConflict
          expr: parley_history_conflicts > 0
          annotations: {summary: "{{ or $labels.pod $labels.instance }} has detected a node with a different history. Run parley doctor."}
        - alert: ParleyZooKeeperDataDiffers
          expr: increase(parley_zookeeper_digest_mismatches_total[10m]) > 0
          annotations: {summary: "The ZooKeeper server of {{ or $labels.pod $labels.instance }} holds different data than its leader."}
        - alert: ParleyTablesDamaged
          # A node with a healthy peer repairs its tables by itself.
          expr: parley_tables_damaged == 1
          for: 10m
          annotations: {summary: "{{ or $labels.pod $labels.instance }} has not repaired its damaged {{ $labels.tables }} tables. Run parley doctor."}
        - alert: ParleyChatPurgeOverdue
          expr: parley_chat_purge_overdue == 1
          annotations: {summary: "Deleted or expired chat messages remain on the disk of {{ or $labels.pod $labels.instance }}. Run parley doctor."}
        - alert: ParleyClocksDiffer
          # One clock that is ahead shows on all other nodes. The threshold is that of parley doctor.
          expr: max by (namespace, job) (parley_clock_behind_seconds) > 10
          for: 5m
          annotations: {summary: "The nodes' clocks differ by more than 10 seconds. Run parley doctor."}
        - alert: ParleyLogGrows
          # Nodes up to version 1.3 do not report their log.bytes-max.
          expr: parley_log_live_bytes > parley_log_max_bytes / 2 or (parley_log_live_bytes > 32 * 1024 * 1024 unless parley_log_max_bytes)
          for: 5m
          annotations: {summary: "The replicated log is over half full because nodes are lagging. Writes are refused when it is full."}
        - alert: ParleyLags
          expr: parley_apply_lag_seconds > 5
          for: 3m
          annotations: {summary: "{{ or $labels.pod $labels.instance }} may be lagging more than 5 seconds behind the cluster."}
        - alert: ParleyProcessUnhealthy
          # Every node counts the processes of the whole cluster.
          expr: max by (namespace, job) (parley_processes_unhealthy) > 0
          for: 5m
          annotations: {summary: "A process has failed, has no node, or may be running twice. Run parley doctor."}
        - alert: ParleyJobFailing
          expr: max by (namespace, job) (parley_jobs_failing) > 0
          for: 5m
          annotations: {summary: "A scheduled job has failed, hangs, or has missed a run. Run parley doctor."}
        - alert: ParleyLimitNear
          expr: max by (namespace, job, limit) (parley_limit_used / parley_limit_max) >= 0.8
          for: 5m
          annotations: {summary: "At least four fifths of the limit of {{ $labels.limit }} are in use. Run parley doctor."}
        - alert: ParleyPluginFailed
          expr: parley_plugins_failed > 0
          annotations: {summary: "{{ or $labels.pod $labels.instance }} runs without a plug-in that it could not load. Run parley doctor."}
        - alert: ParleyExposed
          expr: parley_exposed == 1
          for: 5m
          annotations: {summary: "{{ or $labels.pod $labels.instance }} refuses clients on other machines, because it lacks TLS or enforced access control."}
        - alert: ParleyAuditIncomplete
          expr: increase(parley_audit_dropped_total[10m]) > 0
          annotations: {summary: "Requests are missing from the audit log of {{ or $labels.pod $labels.instance }}."}
        - alert: ParleyCertificateExpires
          expr: parley_tls_expiry_seconds < 14 * 86400
          annotations: {summary: "The certificate of {{ or $labels.pod $labels.instance }} expires within two weeks."}
