# Three nodes, each with a member of the embedded ZooKeeper ensemble, as a StatefulSet. The image is parley:latest, see
# README.md; push it to your cluster's registry.
#   head -c 24 /dev/urandom | base64 | kubectl create secret generic parley --from-file=secret=/dev/stdin
#   kubectl apply -f kubernetes.yaml
#   kubectl port-forward svc/parley 7070
# For TLS and authentication, use kubernetes/ instead. Here, the NetworkPolicy admits only the members, and pods in any
# namespace with the label parley-client=true.
#
# A pod's id and address come from its environment; the members find each other by the names of the headless service, which
# stay the same while addresses change. If DNS fails, a node keeps using the last address that it resolved.
apiVersion: v1
kind: Service
metadata:
  name: parley-members
  labels: {app: parley}
spec:
  clusterIP: None
  # Members must find each other before they are ready: an ensemble without a quorum is never ready.
  publishNotReadyAddresses: true
  selector: {app: parley}
  ports:
    - {name: http, port: 7070}
    - {name: zookeeper, port: 2181}
    - {name: quorum, port: 2888}
    - {name: election, port: 3888}
---
# The service for clients, which routes only to ready pods.
apiVersion: v1
kind: Service
metadata:
  name: parley
  labels: {app: parley}
spec:
  selector: {app: parley}
  ports:
    - {name: http, port: 7070}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: parley
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: parley}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: parley
spec:
  podSelector:
    matchLabels: {app: parley}
  ingress:
    - from:
        - podSelector:
            matchLabels: {app: parley}
    - from:
        - namespaceSelector: {}
          podSelector:
            matchLabels: {parley-client: "true"}
      ports:
        - port: 7070
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: parley
  labels: {app: parley}
spec:
  serviceName: parley-members
  replicas: 3
  # Start all pods together, because no pod is ready until there is a quorum.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: parley}
  template:
    metadata:
      labels: {app: parley}
    spec:
      # Service links would add variables such as PARLEY_PORT, which are not valid node settings.
      enableServiceLinks: false
      automountServiceAccountToken: false
      # Makes the pod's pause container process 1. It reaps the orphans of the node's programs, which the JVM would leave as zombies.
      shareProcessNamespace: true
      # A node shuts down within 10 seconds.
      terminationGracePeriodSeconds: 15
      securityContext:
        runAsNonRoot: true
        runAsUser: 7070
        runAsGroup: 7070
        fsGroup: 7070
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: parley}
      containers:
        - name: parley
          image: parley:latest
          # Otherwise a new image of the same tag is never fetched.
          imagePullPolicy: Always
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          # The ensemble's server id is the pod's ordinal plus one. Pods beyond the three peers join them.
          command: ["/bin/sh", "-c"]
          args:
            - |
              number=${POD_NAME##*-}
              if [ "$number" -lt 3 ]; then
                PARLEY_ZOOKEEPER_EMBEDDED_SERVER_ID=$((number + 1)) exec parley node
              fi
              unset PARLEY_ZOOKEEPER_EMBEDDED_PEERS
              exec parley node --join http://parley:7070
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: PARLEY_NODE_ID
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: PARLEY_HTTP_ADVERTISE_URL
              value: http://$(POD_NAME).parley-members:7070
            # Only the NetworkPolicy keeps strangers out.
            - name: PARLEY_HTTP_ALLOW_PLAINTEXT
              value: "true"
            # A terminating pod keeps serving until the proxies have stopped routing to it.
            - name: PARLEY_HTTP_STOP_DELAY
              value: 5s
            - name: PARLEY_CLUSTER_ID
              value: kubernetes
            - name: PARLEY_CLUSTER_SECRET
              valueFrom: {secretKeyRef: {name: parley, key: secret}}
            - name: PARLEY_ZOOKEEPER_EMBEDDED_PEERS
              value: >-
                1=parley-0.parley-members:2888:3888:2181/7070,2=parley-1.parley-members:2888:3888:2181/7070,3=parley-2.parley-members:2888:3888:2181/7070
          ports:
            - {name: http, containerPort: 7070}
            - {name: zookeeper, containerPort: 2181}
            - {name: quorum, containerPort: 2888}
            - {name: election, containerPort: 3888}
          # The first start may rebuild tables from another node before it serves even local reads.
          startupProbe:
            httpGet: {path: /livez, port: http}
            periodSeconds: 2
            failureThreshold: 60
          # Checks only that the process is running, because restarting a node does not restore a lost quorum.
          livenessProbe:
            httpGet: {path: /livez, port: http}
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 6
          # Ready for linearizable reads and writes. If stale reads are enough, use /readyz?consistency=stale
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          resources:
            requests: {cpu: 500m, memory: 768Mi}
            limits: {memory: 768Mi}
          volumeMounts:
            - {name: data, mountPath: /var/lib/parley}
  volumeClaimTemplates:
    # Kubernetes adds the first two fields, and Argo CD would report their absence as a difference.
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
