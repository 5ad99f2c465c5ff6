# Runs a sweep as an Indexed Job: pod k runs shard k of 20. Change completions and SHARDS together.
apiVersion: batch/v1
kind: Job
metadata:
  name: regente-sweep
spec:
  completionMode: Indexed
  completions: 20
  parallelism: 20
  backoffLimit: 60
  podFailurePolicy:
    rules:
      # status 2: the input is wrong, so a retry would fail too
      - action: FailJob
        onExitCodes: { containerName: sweep, operator: In, values: [2] }
      # after the loss of a machine or an eviction, the shard continues where it stopped
      - action: Ignore
        onPodConditions: [{ type: DisruptionTarget, status: "True" }]
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: sweep
          image: regente:0.16.0-SNAPSHOT
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          command: ["/bin/sh", "-c"]
          args:
            - |
              /opt/regente/bin/regente sim sweep /scenario/* \
                  --shard "$JOB_COMPLETION_INDEX/$SHARDS" --out /results
              status=$?
              # Status 1 is a result, which sim merge reports, and needs no retry. Without a result file, the JVM could not start.
              [ "$status" -eq 1 ] && ls /results/*."$JOB_COMPLETION_INDEX-of-$SHARDS.shard" >/dev/null 2>&1 && exit 0
              exit "$status"
          env:
            - { name: SHARDS, value: "20" }
            - { name: REGENTE_JAVA_OPTS, value: "-Xmx1500m" }
          resources:
            requests: { cpu: "1", memory: 2Gi }
            limits: { cpu: "1", memory: 2Gi }
          volumeMounts:
            - { name: scenario, mountPath: /scenario, readOnly: true }
            - { name: results, mountPath: /results }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: scenario
          configMap: { name: sweep-scenario }
        - name: results
          persistentVolumeClaim: { claimName: regente-results }
        - name: tmp
          emptyDir: { sizeLimit: 1Gi }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: regente-results
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests: { storage: 10Gi }
---
# Waits beside the results, so that they can be copied.
apiVersion: v1
kind: Pod
metadata:
  name: regente-results
spec:
  terminationGracePeriodSeconds: 1
  automountServiceAccountToken: false
  enableServiceLinks: false
  securityContext:
    runAsNonRoot: true
    runAsUser: 10001
    runAsGroup: 10001
    fsGroup: 10001
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile: { type: RuntimeDefault }
  containers:
    - name: results
      image: regente:0.16.0-SNAPSHOT
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: { drop: [ALL] }
      command: [sleep, infinity]
      resources:
        requests: { cpu: 100m, memory: 512Mi }
        limits: { memory: 3Gi }
      volumeMounts:
        - { name: results, mountPath: /results }
        - { name: tmp, mountPath: /tmp }
  volumes:
    - name: results
      persistentVolumeClaim: { claimName: regente-results }
    - name: tmp
      emptyDir: { sizeLimit: 1Gi }
