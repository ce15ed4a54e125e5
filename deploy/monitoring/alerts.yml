# Prometheus alert rules for Tomada nodes. TomadaNodeDown expects the scrape job "tomada".
# Each runbook annotation names a section of Tomada's manual.
groups:
  - name: tomada
    rules:
      - alert: TomadaNodeDown
        expr: up{job="tomada"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The node at {{ $labels.instance }} does not respond. Check its log.
          runbook: docs/how-to/runbook.md

      # The node waits before it reports a problem, so the critical rules need no further delay.
      - alert: TomadaNoQuorum
        expr: tomada_health_problems{code="no-quorum"} > 0
        labels: { severity: critical }
        annotations:
          summary: The node at {{ $labels.instance }} has no quorum, so nothing is decided.
          runbook: docs/how-to/runbook.md#no-quorum

      - alert: TomadaCriticalProblem
        expr: tomada_health_problems{severity="critical", code!="no-quorum"} > 0
        labels: { severity: critical }
        annotations:
          summary: The check {{ $labels.code }} fails at {{ $labels.instance }}. Run tomada doctor.
          runbook: docs/how-to/runbook.md#{{ $labels.code }}

      # The delay lets another member restart for an upgrade without an alert.
      - alert: TomadaProblem
        expr: tomada_health_problems{severity=~"warning|notice"} > 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: The check {{ $labels.code }} fails at {{ $labels.instance }}. Run tomada doctor.
          runbook: docs/how-to/runbook.md#{{ $labels.code }}

      - alert: TomadaNodeRestarting
        expr: changes(tomada_node_start_time_seconds[30m]) > 3
        labels: { severity: warning }
        annotations:
          summary: The node at {{ $labels.instance }} keeps restarting. Check its log.
          runbook: docs/how-to/runbook.md

      - alert: TomadaDiskFillingUp
        expr: |
          predict_linear(tomada_disk_free_bytes[6h], 24 * 3600) < 0
          and tomada_disk_free_bytes / tomada_disk_size_bytes < 0.4
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: The disk of the node at {{ $labels.instance }} will be full within a day.
          runbook: docs/how-to/runbook.md#disk-full

      - alert: TomadaSlowDecisions
        expr: histogram_quantile(0.9, rate(tomada_decision_duration_seconds_bucket[5m])) > 2
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: A tenth of the transactions of {{ $labels.instance }} take more than 2 s.
          runbook: docs/how-to/runbook.md#member-not-voting

      - alert: TomadaReservationsExpiring
        expr: |
          sum without (code) (rate(tomada_reservation_duration_seconds_count{code="EXPIRED"}[15m]))
          / sum without (code) (rate(tomada_reservation_duration_seconds_count[15m])) > 0.25
          and sum without (code) (increase(tomada_reservation_duration_seconds_count[15m])) >= 10
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Over a quarter of the reservations at {{ $labels.instance }} expire unconfirmed.
          runbook: docs/how-to/monitor.md#trace-a-reservation

      - alert: TomadaSessionsNeedReview
        expr: tomada_sessions_review > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: Sessions at {{ $labels.instance }} wait for a review before they can be billed.
          runbook: docs/how-to/review-sessions.md
