# Run with: promtool test rules deploy/monitoring/alerts.test.yml
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - name: A node that stops responding raises an alert, and other jobs do not
    interval: 1m
    input_series:
      - { series: 'up{job="tomada",instance="a"}', values: 1 0 1 0 0 }
      - { series: 'up{job="other",instance="b"}', values: 0x4 }
    alert_rule_test:
      - { eval_time: 1m, alertname: TomadaNodeDown }
      - eval_time: 4m
        alertname: TomadaNodeDown
        exp_alerts:
          - exp_labels: { job: tomada, instance: a, severity: critical }
            exp_annotations:
              summary: The node at a does not respond. Check its log.
              runbook: docs/how-to/runbook.md

  - name: Each critical problem raises exactly one alert at once, until it ends
    interval: 1m
    input_series:
      - series: tomada_health_problems{instance="a",code="no-quorum",severity="critical"}
        values: 0 1 0
      - series: tomada_health_problems{instance="a",code="disk-hung",severity="critical"}
        values: 0 1 0
      - series: tomada_health_problems{instance="a",code="clock-skew",severity="warning"}
        values: 1 1 1
    alert_rule_test:
      - { eval_time: 0m, alertname: TomadaNoQuorum }
      - eval_time: 1m
        alertname: TomadaNoQuorum
        exp_alerts:
          - exp_labels: { instance: a, code: no-quorum, severity: critical }
            exp_annotations:
              summary: The node at a has no quorum, so nothing is decided.
              runbook: docs/how-to/runbook.md#no-quorum
      - eval_time: 1m
        alertname: TomadaCriticalProblem
        exp_alerts:
          - exp_labels: { instance: a, code: disk-hung, severity: critical }
            exp_annotations:
              summary: The check disk-hung fails at a. Run tomada doctor.
              runbook: docs/how-to/runbook.md#disk-hung
      - { eval_time: 2m, alertname: TomadaNoQuorum }
      - { eval_time: 2m, alertname: TomadaCriticalProblem }

  - name: A warning raises an alert only if it lasts
    interval: 1m
    input_series:
      - series: tomada_health_problems{instance="a",code="member-unreachable",severity="warning"}
        values: 1 1 0 2 2 2
    alert_rule_test:
      - { eval_time: 1m, alertname: TomadaProblem }
      - eval_time: 5m
        alertname: TomadaProblem
        exp_alerts:
          - exp_labels: { instance: a, code: member-unreachable, severity: warning }
            exp_annotations:
              summary: The check member-unreachable fails at a. Run tomada doctor.
              runbook: docs/how-to/runbook.md#member-unreachable

  - name: Repeated restarts raise an alert, and one restart does not
    interval: 1m
    input_series:
      - { series: 'tomada_node_start_time_seconds{instance="a"}', values: 1000+60x5 }
      - { series: 'tomada_node_start_time_seconds{instance="b"}', values: 1000 1060x4 }
    alert_rule_test:
      - eval_time: 5m
        alertname: TomadaNodeRestarting
        exp_alerts:
          - exp_labels: { instance: a, severity: warning }
            exp_annotations:
              summary: The node at a keeps restarting. Check its log.
              runbook: docs/how-to/runbook.md

  - name: A disk that fills up raises an alert, and one that is steadily 70 % full does not
    interval: 1m
    input_series:
      - { series: 'tomada_disk_free_bytes{instance="a"}', values: 3000-10x70 }
      - { series: 'tomada_disk_size_bytes{instance="a"}', values: 10000x70 }
      - { series: 'tomada_disk_free_bytes{instance="b"}', values: 3000x70 }
      - { series: 'tomada_disk_size_bytes{instance="b"}', values: 10000x70 }
    alert_rule_test:
      - eval_time: 70m
        alertname: TomadaDiskFillingUp
        exp_alerts:
          - exp_labels: { instance: a, severity: warning }
            exp_annotations:
              summary: The disk of the node at a will be full within a day.
              runbook: docs/how-to/runbook.md#disk-full

  - name: Slow decisions raise an alert, and an idle node does not
    interval: 1m
    input_series:
      - { series: 'tomada_decision_duration_seconds_bucket{instance="a",le="2"}', values: 0+5x15 }
      - { series: 'tomada_decision_duration_seconds_bucket{instance="a",le="5"}', values: 0+9x15 }
      - series: tomada_decision_duration_seconds_bucket{instance="a",le="+Inf"}
        values: 0+9x15
      - { series: 'tomada_decision_duration_seconds_bucket{instance="b",le="2"}', values: 0x15 }
      - { series: 'tomada_decision_duration_seconds_bucket{instance="b",le="+Inf"}', values: 7x15 }
    alert_rule_test:
      - eval_time: 15m
        alertname: TomadaSlowDecisions
        exp_alerts:
          - exp_labels: { instance: a, severity: warning }
            exp_annotations:
              summary: A tenth of the transactions of a take more than 2 s.
              runbook: docs/how-to/runbook.md#member-not-voting

  - name: Many expired reservations raise an alert, and a single one does not
    interval: 1m
    input_series:
      - series: tomada_reservation_duration_seconds_count{instance="a",code="EXPIRED"}
        values: 0+2x20
      - series: tomada_reservation_duration_seconds_count{instance="a",code="OK"}
        values: 0+2x20
      - series: tomada_reservation_duration_seconds_count{instance="b",code="EXPIRED"}
        values: 0x9 1x10
    alert_rule_test:
      - eval_time: 20m
        alertname: TomadaReservationsExpiring
        exp_alerts:
          - exp_labels: { instance: a, severity: warning }
            exp_annotations:
              summary: Over a quarter of the reservations at a expire unconfirmed.
              runbook: docs/how-to/monitor.md#trace-a-reservation

  - name: Sessions that wait for a review raise an alert
    interval: 1m
    input_series:
      - { series: 'tomada_sessions_review{instance="a"}', values: 1x15 }
      - { series: 'tomada_sessions_review{instance="b"}', values: 1x5 0x9 }
    alert_rule_test:
      - eval_time: 15m
        alertname: TomadaSessionsNeedReview
        exp_alerts:
          - exp_labels: { instance: a, severity: warning }
            exp_annotations:
              summary: Sessions at a wait for a review before they can be billed.
              runbook: docs/how-to/review-sessions.md
