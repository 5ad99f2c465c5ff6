# Three nodes of the sales server. docs/sales/kubernetes.md explains each part and has the commands that create the secrets.
# What all nodes share is written once, at the first: &NAME marks it, and *NAME stands for it at the others.
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Service
    metadata:
      name: sales
    spec:
      selector:
        app: sales
      ports:
        - name: https
          port: 443
          targetPort: https
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      name: sales
    spec:
      # Keeps a majority of the three nodes running.
      maxUnavailable: 1
      selector:
        matchLabels:
          app: sales

  # ---- node 1
  - apiVersion: v1
    kind: Service
    metadata:
      name: sales-1
    spec: &service
      clusterIP: None
      # Nodes must find each other by name before any of them is ready; otherwise they wait for ever.
      publishNotReadyAddresses: true
      ports:
        - name: election
          port: 7101
        - name: https
          port: 8101
      selector: { app: sales, node: "1" }
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data-sales-1
    spec: &claim
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 10Gi
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: sales-1
    spec:
      serviceName: sales-1
      replicas: 1
      # Otherwise a new image would restart all nodes at once: delete one pod after the other.
      updateStrategy: { type: OnDelete }
      selector:
        matchLabels: { app: sales, node: "1" }
      template:
        metadata:
          labels: { app: sales, node: "1" }
        spec: &pod
          terminationGracePeriodSeconds: 30
          # Nothing here asks the Kubernetes API.
          automountServiceAccountToken: false
          enableServiceLinks: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 10001
            runAsGroup: 10001
            fsGroup: 10001
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile:
              type: RuntimeDefault
          affinity:
            podAntiAffinity:
              # Two nodes on one machine could take the majority with them.
              requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector:
                    matchLabels:
                      app: sales
          containers:
            - name: sales
              image: regente:0.16.0-SNAPSHOT
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop: [ALL]
              args:
                - server
                - --id=$(ID)
                - --peers=1=sales-1:7101,2=sales-2:7101,3=sales-3:7101
                - --join
                - --bind=0.0.0.0:7101
                - --data=/var/lib/regente/data
                # a node without data starts only with your shop's time zone
                # - --zone=Europe/Lisbon
                - --http=0.0.0.0:8101
                - --advertise=https://sales-$(ID).$(DOMAIN):8101
                - --https-cert=/etc/regente/http.crt
                - --https-key=/etc/regente/http.key
                - --https-ca=/etc/regente/ca.crt
                - --tls-cert=/etc/regente/node.crt
                - --tls-key=/etc/regente/node.key
                - --tls-ca=/etc/regente/ca.crt
              env:
                - name: ID
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.labels['node']
                # Redirects name sales-1, sales-2 and sales-3 in this domain: callers must reach them there.
                - name: DOMAIN
                  value: default.svc
              ports:
                - name: election
                  containerPort: 7101
                - name: https
                  containerPort: 8101
              # With much data a start takes minutes; only after it does the liveness probe begin.
              startupProbe: &live
                httpGet:
                  path: /health/live
                  port: https
                  scheme: HTTPS
                periodSeconds: 2
                failureThreshold: 300
              livenessProbe:
                <<: *live
                periodSeconds: 10
                failureThreshold: 3
              readinessProbe:
                httpGet:
                  path: /health/ready
                  port: https
                  scheme: HTTPS
                periodSeconds: 2
              resources:
                requests:
                  cpu: 500m
                  memory: 512Mi
                limits:
                  memory: 1Gi
              volumeMounts:
                - name: data
                  mountPath: /var/lib/regente
                - name: secrets
                  mountPath: /etc/regente
                  readOnly: true
                - name: tmp
                  mountPath: /tmp
          volumes:
            - name: data
              persistentVolumeClaim: { claimName: data-sales-1 }
            # The keys of this node alone.
            - name: secrets
              secret: { secretName: sales-1, defaultMode: 0440 }
            - name: tmp
              emptyDir: { sizeLimit: 256Mi }

  # ---- node 2
  - apiVersion: v1
    kind: Service
    metadata:
      name: sales-2
    spec:
      <<: *service
      selector: { app: sales, node: "2" }
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data-sales-2
    spec: *claim
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: sales-2
    spec:
      serviceName: sales-2
      replicas: 1
      updateStrategy: { type: OnDelete }
      selector:
        matchLabels: { app: sales, node: "2" }
      template:
        metadata:
          labels: { app: sales, node: "2" }
        spec:
          <<: *pod
          volumes:
            - name: data
              persistentVolumeClaim: { claimName: data-sales-2 }
            # The keys of this node alone.
            - name: secrets
              secret: { secretName: sales-2, defaultMode: 0440 }
            - name: tmp
              emptyDir: { sizeLimit: 256Mi }

  # ---- node 3
  - apiVersion: v1
    kind: Service
    metadata:
      name: sales-3
    spec:
      <<: *service
      selector: { app: sales, node: "3" }
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data-sales-3
    spec: *claim
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: sales-3
    spec:
      serviceName: sales-3
      replicas: 1
      updateStrategy: { type: OnDelete }
      selector:
        matchLabels: { app: sales, node: "3" }
      template:
        metadata:
          labels: { app: sales, node: "3" }
        spec:
          <<: *pod
          volumes:
            - name: data
              persistentVolumeClaim: { claimName: data-sales-3 }
            # The keys of this node alone.
            - name: secrets
              secret: { secretName: sales-3, defaultMode: 0440 }
            - name: tmp
              emptyDir: { sizeLimit: 256Mi }
