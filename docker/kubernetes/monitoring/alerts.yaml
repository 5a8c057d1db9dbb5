# What docs/operating/metrics.md says to watch.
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
          # The operator names the job after the service. A node that is down reports none of the metrics below.
          expr: up{job="parley-members"} == 0 or absent(up{job="parley-members"})
          for: 5m
          annotations: {summary: "Prometheus cannot scrape {{ or $labels.pod \"any node\" }}."}
        - alert: ParleyNotReady
          expr: parley_ready == 0
          for: 5m
          annotations: {summary: "{{ $labels.pod }} serves no requests."}
        - alert: ParleyVoterDown
          expr: parley_voters_live < parley_voters
          for: 15m
          annotations: {summary: "A voter is down; /v1/health of {{ $labels.pod }} names it."}
        - alert: ParleyNoFailureTolerated
          expr: parley_failures_tolerated == 0 and parley_voters > 1
          for: 5m
          annotations: {summary: "The failure of one more node can stop writes; parley doctor says why."}
        - alert: ParleyHistoryConflict
          expr: parley_history_conflicts > 0
          annotations: {summary: "{{ $labels.pod }} has met a node with a different history. Run parley doctor."}
        - alert: ParleyLogGrows
          # Half of log.bytes-max.
          expr: parley_log_live_bytes > 32 * 1024 * 1024
          for: 5m
          annotations: {summary: "Too few nodes keep up. At twice this size of the log, writes are refused."}
        - alert: ParleyLags
          expr: parley_apply_lag_seconds > 5
          for: 1m
          annotations: {summary: "{{ $labels.pod }} does not know whether it is current."}
        - alert: ParleyExposed
          expr: parley_exposed == 1
          for: 5m
          annotations: {summary: "{{ $labels.pod }} takes plain text, or does not enforce rights."}
        - alert: ParleyAuditIncomplete
          expr: increase(parley_audit_dropped_total[10m]) > 0
          annotations: {summary: "Requests are missing in the audit log of {{ $labels.pod }}."}
        - alert: ParleyCertificateExpires
          expr: parley_tls_expiry_seconds < 14 * 86400
          annotations: {summary: "The certificate of {{ $labels.pod }} expires within two weeks."}
