# Unit tests of docs/alerts.yaml for "promtool test rules". A query of ALERTS lists all that fires, so each also shows what does not.
rule_files: [alerts.yaml]
evaluation_interval: 1m
tests:
  - name: two healthy clusters, a rolling update, and foreign programs in trouble
    interval: 1m
    input_series:
      - {series: 'up{job="regente",instance="a"}', values: '1x10 0 1x30'}
      - {series: 'up{job="regente",instance="b"}', values: '1x41'}
      - {series: 'regente_serving{job="regente",instance="a"}', values: '1x10 stale 0x30'}
      - {series: 'regente_serving{job="regente",instance="b"}', values: '0x10 1x30'}
      - {series: 'regente_term{job="regente",instance="b"}', values: '1x10 0 2 0 3 0 4 0 5x23'}
      - {series: 'regente_replication_lag_entries{job="regente",instance="b",node="n1"}', values: '500x41'}
      - {series: 'regente_replication_lag_entries{job="regente",instance="b",node="n2"}', values: '0x41'}
      - {series: 'regente_data_age_seconds{job="regente",instance="a"}', values: '0x10 stale NaN 0.1x29'}
      - {series: 'regente_clock_offset_seconds{job="regente",instance="a",clock="n2"}', values: '-9x41'}
      - {series: 'regente_mute{job="regente",instance="a"}', values: '0x10 stale 1 0x29'}
      - {series: 'regente_trouble{job="regente",instance="a"}', values: '0x41'}
      - {series: 'regente_refusals_total{job="regente",instance="a",reason="wrong-login"}', values: '0+5x41'}
      - {series: 'regente_https_certificate_expiry_seconds{job="regente",instance="a"}', values: '9000000x41'}
      - {series: 'regente_serving{job="regente-staging",instance="x"}', values: '1x41'}
      - {series: 'up{job="shop",instance="s"}', values: '0x41'}
      - {series: 'jvm_memory_used_bytes{job="shop",instance="a",area="heap",id="old"}', values: '99x41'}
      - {series: 'jvm_memory_max_bytes{job="shop",instance="a",area="heap",id="old"}', values: '100x41'}
    promql_expr_test:
      - {expr: 'last_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 40m, exp_samples: []}

  - name: all nodes are down
    interval: 1m
    input_series:
      - {series: 'regente_serving{job="regente",instance="a"}', values: '1x2 stale'}
      - {series: 'up{job="regente",instance="a"}', values: '1x2 0x30'}
    promql_expr_test:
      - expr: &firing count without (alertstate) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="RegenteNoCoordinator",severity="critical",job="regente"}', value: 1}
          - {labels: '{alertname="RegenteNodeDown",severity="warning",job="regente",instance="a"}', value: 1}

  - name: all targets vanish
    interval: 1m
    input_series:
      - {series: 'regente_serving{job="regente",instance="a"}', values: '1x2 stale'}
      - {series: 'up{job="regente",instance="a"}', values: '1x2 stale'}
    alert_rule_test: &absent
      - eval_time: 20m
        alertname: RegenteNoCoordinator
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: '0 nodes coordinate, and no sale is recorded unless it is 1'}

  - name: no node was ever scraped
    interval: 1m
    alert_rule_test: *absent

  - name: one cluster works; the others have no coordinator, two, vanished targets, or are down under another name
    interval: 1m
    input_series:
      - {series: 'regente_serving{job="regente",namespace="works",instance="a"}', values: '1x30'}
      - {series: 'regente_serving{job="regente",namespace="none",instance="b"}', values: '0x30'}
      - {series: 'regente_serving{job="regente",cluster="two",instance="c"}', values: '1x30'}
      - {series: 'regente_serving{job="regente",cluster="two",instance="d"}', values: '1x30'}
      - {series: 'regente_serving{job="regente-vanished",instance="e"}', values: '1x2 stale'}
      - {series: 'regente_serving{job="sales",instance="f"}', values: '1x2 stale'}
      - {series: 'up{job="sales",instance="f"}', values: '1x2 0x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="RegenteNoCoordinator",severity="critical",job="regente",namespace="none"}', value: 1}
          - {labels: '{alertname="RegenteNoCoordinator",severity="critical",job="regente",cluster="two"}', value: 1}
          - {labels: '{alertname="RegenteNoCoordinator",severity="critical",job="regente-vanished"}', value: 1}
          - {labels: '{alertname="RegenteNoCoordinator",severity="critical",job="sales"}', value: 1}
          - {labels: '{alertname="RegenteNodeDown",severity="warning",job="sales",instance="f"}', value: 1}

  - name: the target of one member vanishes
    interval: 1m
    input_series:
      - {series: 'regente_serving{job="regente",instance="a"}', values: '1x30'}
      - {series: 'up{job="regente",instance="a"}', values: '1x30'}
      - {series: 'up{job="regente",instance="b"}', values: '1x2 stale'}
      - {series: 'regente_replication_lag_entries{job="regente",instance="a",node="n1"}', values: '0x30'}
      - {series: 'regente_replication_lag_entries{job="regente",instance="a",node="n2"}', values: '0x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 20m
        exp_samples: [{labels: '{alertname="RegenteNodeMissing",severity="warning",job="regente"}', value: 1}]

  - name: one node is cut off while it runs, another since its start
    interval: 1m
    input_series:
      - {series: 'regente_serving{job="regente",instance="a"}', values: '1x30'}
      - {series: 'regente_data_age_seconds{job="regente",instance="b"}', values: '0+60x30'}
      - {series: 'regente_data_age_seconds{job="regente",instance="c"}', values: 'NaN NaN NaN NaN NaN NaN'}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="RegenteNodeCutOff",severity="warning",job="regente",instance="b"}', value: 1}
          - {labels: '{alertname="RegenteNodeCutOff",severity="warning",job="regente",instance="c"}', value: 1}

  - name: an election each minute, a clock that is behind, and one that is not known
    interval: 1m
    input_series:
      - {series: 'regente_serving{job="regente",instance="a"}', values: '1x30'}
      - {series: 'regente_term{job="regente",instance="a"}', values: '1+1x30'}
      - {series: 'regente_clock_offset_seconds{job="regente",instance="a",clock="n2"}', values: '-3600x30'}
      - {series: 'regente_clock_offset_seconds{job="regente",instance="b",clock="n2"}', values: '-3600x30'}
      - {series: 'regente_clock_offset_seconds{job="regente",instance="c",clock="n2"}', values: '_x15 NaN NaN NaN NaN NaN NaN'}
    promql_expr_test:
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="RegenteManyElections",severity="warning",job="regente"}', value: 1}
          - {labels: '{alertname="RegenteClockOff",severity="warning",job="regente",clock="n2"}', value: 1}

  - name: each node has a problem of its own
    interval: 1m
    input_series:
      - {series: 'regente_serving{job="regente",instance="a"}', values: '1x30'}
      - {series: 'jvm_memory_used_bytes{job="regente",instance="a",area="heap",id="old"}', values: '80x30'}
      - {series: 'jvm_memory_used_bytes{job="regente",instance="a",area="heap",id="eden"}', values: '15x30'}
      - {series: 'jvm_memory_max_bytes{job="regente",instance="a",area="heap",id="old"}', values: '100x30'}
      - {series: 'jvm_memory_max_bytes{job="regente",instance="a",area="heap",id="eden"}', values: '-1x30'}
      - {series: 'regente_replication_lag_entries{job="regente",instance="a",node="n2"}', values: '200000x30'}
      - {series: 'regente_trouble{job="regente",instance="b"}', values: '1x30'}
      - {series: 'regente_mute{job="regente",instance="c"}', values: '1x30'}
      - {series: 'regente_foreign_nodes{job="regente",instance="b"}', values: '0x30'}
      - {series: 'regente_foreign_nodes{job="regente",instance="c"}', values: '2x30'}
      - {series: 'regente_https_certificate_expiry_seconds{job="regente",instance="d"}', values: '86400x30'}
      - {series: 'regente_node_certificate_expiry_seconds{job="regente",instance="e"}', values: '86400x30'}
      - {series: 'regente_refusals_total{job="regente",instance="f",reason="database"}', values: '0x17 1x12'}
    promql_expr_test:
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="RegenteHeapFull",severity="warning",job="regente",instance="a"}', value: 1}
          - {labels: '{alertname="RegenteNodeBehind",severity="warning",job="regente",instance="a",node="n2"}', value: 1}
          - {labels: '{alertname="RegenteTrouble",severity="critical",job="regente",instance="b"}', value: 1}
          - {labels: '{alertname="RegenteNoVote",severity="warning",job="regente",instance="c"}', value: 1}
          - {labels: '{alertname="RegenteSplitBrain",severity="critical",job="regente",instance="c"}', value: 1}
          - {labels: '{alertname="RegenteCertificateEnds",severity="warning",job="regente",instance="d"}', value: 1}
          - {labels: '{alertname="RegenteCertificateEnds",severity="warning",job="regente",instance="e"}', value: 1}
          - {labels: '{alertname="RegenteFailures",severity="warning",job="regente",instance="f",reason="database"}', value: 1}
