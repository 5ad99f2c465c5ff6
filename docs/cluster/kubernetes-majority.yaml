# Three Spring Boot pods whose majority confirms the leader; see docs/library/kubernetes.md.
# The pods bind to 0.0.0.0 because they listen before their names resolve.
apiVersion: v1
kind: Service
metadata: { name: orders-nodes }
spec:
  clusterIP: None
  publishNotReadyAddresses: true            # instances find each other before they are ready
  selector: { app: orders }
  ports: [{ name: election, port: 7101 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: orders }
spec:
  serviceName: orders-nodes
  replicas: 3
  podManagementPolicy: Parallel             # at first, none is ready before all run
  selector: { matchLabels: { app: orders } }
  template:
    metadata: { labels: { app: orders } }
    spec:
      terminationGracePeriodSeconds: 120    # a leader waits for its work to stop
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001                      # may write the volume and read the key
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: orders
          image: orders:1
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          env:
            - name: REGENTE_PEERS
              value: 1=orders-0.orders-nodes:7101,2=orders-1.orders-nodes:7101,3=orders-2.orders-nodes:7101
            - { name: REGENTE_BIND, value: "0.0.0.0:7101" }
            - { name: REGENTE_DATA, value: /data/regente }
            - { name: REGENTE_JOINIFRUNNING, value: "true" }
            - { name: REGENTE_KEY, value: /keys/cluster.key }
            - { name: MANAGEMENT_ENDPOINT_HEALTH_GROUP_LIVENESS_INCLUDE, value: "livenessState,electionLive" }
            - { name: MANAGEMENT_ENDPOINT_HEALTH_GROUP_READINESS_INCLUDE, value: "readinessState,electionReady" }
          readinessProbe: { httpGet: { path: /actuator/health/readiness, port: 8080 }, periodSeconds: 2 }
          livenessProbe: { httpGet: { path: /actuator/health/liveness, port: 8080 }, initialDelaySeconds: 60 }
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: key, mountPath: /keys, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - { name: key, secret: { secretName: regente-key, defaultMode: 0440 } }   # a key that all may read is refused
        - { name: tmp, emptyDir: {} }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 100Mi } } }
