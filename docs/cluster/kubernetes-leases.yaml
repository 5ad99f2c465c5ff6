# A Deployment whose pods elect a leader on Leases. docs/library/kubernetes.md explains it.
apiVersion: v1
kind: ServiceAccount
metadata: { name: orders }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: leader-election }
rules:
  - { apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: orders-leader-election }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: leader-election }
subjects: [{ kind: ServiceAccount, name: orders }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: orders }
spec:
  replicas: 3
  selector: { matchLabels: { app: orders } }
  template:
    metadata: { labels: { app: orders } }
    spec:
      serviceAccountName: orders
      terminationGracePeriodSeconds: 120    # components and jobs may take 30 s each to stop, and Spring needs time too
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001                      # may read the key
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: orders
          image: orders:1
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          env:                              # the properties of Spring Boot
            - { name: REGENTE_KUBERNETES, value: "true" }
            - { name: REGENTE_KEY, value: /keys/cluster.key }
            - { name: MANAGEMENT_ENDPOINT_HEALTH_GROUP_LIVENESS_INCLUDE, value: "livenessState,electionLive" }
          startupProbe: { httpGet: { path: /actuator/health/liveness, port: 8080 }, periodSeconds: 2, failureThreshold: 90 }
          livenessProbe: { httpGet: { path: /actuator/health/liveness, port: 8080 }, timeoutSeconds: 3 }
          # without electionReady: an outage of the API server must not take all pods out of their Service
          readinessProbe: { httpGet: { path: /actuator/health/readiness, port: 8080 }, timeoutSeconds: 3 }
          volumeMounts:
            - { name: key, mountPath: /keys, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - { name: key, secret: { secretName: regente-key, defaultMode: 0440 } }   # a key that all may read is refused
        - { name: tmp, emptyDir: {} }
