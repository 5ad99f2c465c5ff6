# Alert rules for Prometheus, for the sales server. docs/sales/operations.md explains the metrics.
#
# The labels job, namespace and cluster of the targets tell clusters apart, as far as you have them: give each cluster a
# job of its own, named regente or regente-NAME. A job with another name is known for a day after its last answer.
groups:
  - name: regente
    rules:
      - alert: RegenteNoCoordinator
        # the nodes answer; all are down; the targets of one cluster have vanished; those of all have
        expr: |-
          sum by (job, namespace, cluster) (regente_serving) != 1
          or max by (job, namespace, cluster) (up{job=~"regente(-.*)?"}) == 0
          or (
            0 * group by (job, namespace, cluster) (last_over_time(regente_serving[1d]))
            unless group by (job, namespace, cluster) (regente_serving)
          ) and on () regente_serving
          or 0 * absent(regente_serving) unless on () up{job=~"regente(-.*)?"} == 0
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: '{{ $value }} nodes coordinate, and no sale is recorded unless it is 1'
      - alert: RegenteNodeDown
        expr: |-
          up{job=~"regente(-.*)?"} == 0
          or up == 0 and on (job, instance) last_over_time(regente_serving[1d])
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} does not answer; the log of its service says why'
      - alert: RegenteNodeMissing
        # the coordinator reports a lag for each member
        expr: |-
          max by (job, namespace, cluster) (
            count without (node) (regente_replication_lag_entries and on (job, instance) regente_serving == 1)
          ) - count by (job, namespace, cluster) (up) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'members that are no target of Prometheus: {{ $value }}; start them, or add them to the job'
      - alert: RegenteNodeCutOff
        # NaN, which differs from itself, is the age on a node that has heard no coordinator since its start
        expr: regente_data_age_seconds > 30 or regente_data_age_seconds != regente_data_age_seconds
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} runs, but gets no data from a coordinator: check the network between the nodes'
      - alert: RegenteManyElections
        # a failover is one change, or two with the 0 in between; a rolling update stays below the limit
        expr: max by (job, namespace, cluster) (changes(regente_term[30m])) > 14
        labels: {severity: warning}
        annotations:
          summary: 'the coordinator changes again and again: the logs say why; a longer --timeout may help'
      - alert: RegenteClockOff
        expr: max by (job, namespace, cluster, clock) (abs(regente_clock_offset_seconds)) > 10
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: 'the wall clock of {{ $labels.clock }} is {{ $value | humanizeDuration }} off: check its time service'
      - alert: RegenteTrouble
        expr: regente_trouble == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} can neither serve nor answer: "regente sales status" says why'
      - alert: RegenteSplitBrain
        expr: regente_foreign_nodes > 0
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} has met a second cluster of the same name: its log says what to do'
      - alert: RegenteNoVote
        expr: regente_mute == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} has no vote, so the cluster survives one failure less: "regente sales status" says why'
      - alert: RegenteNodeBehind
        expr: regente_replication_lag_entries > 100000
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.node }} is {{ $value }} entries behind'
      - alert: RegenteCertificateEnds
        expr: >-
          regente_https_certificate_expiry_seconds - time() < 14 * 86400
          or regente_node_certificate_expiry_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: 'a certificate of {{ $labels.instance }} ends in {{ $value | humanizeDuration }}: replace its files'
      - alert: RegenteFailures
        expr: increase(regente_refusals_total{reason=~"internal|database|not-committed"}[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} refused requests with {{ $labels.reason }}'
      - alert: RegenteHeapFull
        expr: |-
          sum without (id, area) (jvm_memory_used_bytes{area="heap"})
          / sum without (id, area) (jvm_memory_max_bytes{area="heap"} > 0) > 0.9
          and on (job, instance) regente_serving
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'the heap of {{ $labels.instance }} stays full: give it more with REGENTE_JAVA_OPTS=-Xmx1g'
