apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: parley
  labels: {app: parley}
spec:
  serviceName: parley-members
  # Set another size in your own kustomization. After kubectl scale, the next apply would return to this one.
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
        # Otherwise every start would make the node's private files readable by the group.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      # Spreading the pods is only a preference, so that a small Kubernetes cluster can still run them.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: parley}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: parley}
      containers:
        - name: parley
          image: parley:latest
          command: [parley-pod]
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: POD_NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: PARLEY_NODE_ID
              value: $(POD_NAME)
            - name: PARLEY_CLUSTER_ID
              value: kubernetes
            - name: PARLEY_CLUSTER_SECRET_FILE
              value: /etc/parley/secret
            # The first three pods create the cluster, and all others join it. Do not change this list when you scale.
            - name: PARLEY_ZOOKEEPER_EMBEDDED_PEERS
              value: >-
                1=parley-0.parley-members:2888:3888:2181/7070,2=parley-1.parley-members:2888:3888:2181/7070,3=parley-2.parley-members:2888:3888:2181/7070
            # Three pods are three voters. A fourth is a standby, and with a fifth both are promoted.
            - name: PARLEY_CLUSTER_VOTERS
              value: "5"
            - name: PARLEY_HTTP_ADVERTISE_URL
              value: https://$(POD_NAME).parley-members:7070
            # The host names of the client service.
            - name: PARLEY_HTTP_HOSTS
              value: parley,parley.$(POD_NAMESPACE),parley.$(POD_NAMESPACE).svc,parley.$(POD_NAMESPACE).svc.cluster.local
            # Replaces a preStop hook: a terminating pod keeps serving until the proxies have stopped routing to it.
            - name: PARLEY_HTTP_STOP_DELAY
              value: 5s
            - name: PARLEY_TLS_DIRECTORY
              value: /tmp/tls
            - name: PARLEY_TLS_MODE
              value: require
          ports:
            - {name: http, containerPort: 7070}
            - {name: zookeeper, containerPort: 2181}
            - {name: quorum, containerPort: 2888}
            - {name: election, containerPort: 3888}
            # The same three ports for a pod that has joined and was promoted.
            - {name: joined-zk, containerPort: 17070}
            - {name: joined-quorum, containerPort: 22070}
            - {name: joined-election, containerPort: 27070}
          # The first start may rebuild tables from another node before it serves even local reads.
          startupProbe:
            httpGet: {path: /livez, port: http, scheme: HTTPS}
            periodSeconds: 2
            failureThreshold: 60
          # Checks only that the process is running, because restarting a node does not restore a lost quorum.
          livenessProbe:
            httpGet: {path: /livez, port: http, scheme: HTTPS}
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 6
          # Ready for linearizable reads and writes. If stale reads are enough, use /readyz?consistency=stale
          readinessProbe:
            httpGet: {path: /readyz, port: http, scheme: HTTPS}
            # DNS may cache the pod's former address for this long, and the next pod must not stop before all nodes know the new one.
            # minReadySeconds would not do: evictions ignore it, and so do many versions of Kubernetes for parallel pods.
            initialDelaySeconds: 30
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          # Half of the memory is heap.
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 1Gi}
          volumeMounts:
            - {name: data, mountPath: /var/lib/parley}
            - {name: secrets, mountPath: /etc/parley, readOnly: true}
            - {name: tls, mountPath: /etc/parley-tls, readOnly: true}
            - {name: key, mountPath: /etc/parley-key, readOnly: true}
            - {name: admin, mountPath: /etc/parley-admin, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: secrets
          secret: {secretName: parley, defaultMode: 0440}
        # cert-manager's form of a certificate, which is used if the Secret above has none.
        - name: tls
          secret: {secretName: parley-tls, defaultMode: 0440, optional: true}
        # config.key, the encryption key for secret values.
        - name: key
          secret: {secretName: parley-key, defaultMode: 0440, optional: true}
        # admin.access, the token of a new cluster's administrator.
        - name: admin
          secret: {secretName: parley-admin, defaultMode: 0440, optional: true}
        - name: tmp
          emptyDir: {}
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
