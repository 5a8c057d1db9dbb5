{{- $release := include "parley.release" . | fromYaml }}
{{- $name := $release.name }}
{{- $members := printf "%s-members.%s.svc" $name .Release.Namespace }}
{{- $hosts := list }}
{{- range $release.hosts }}{{ if not (regexMatch "^([*].*|localhost|[0-9.]+)$" .) }}{{ $hosts = append $hosts . }}{{ end }}{{ end }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {app: {{ $name }}}
spec:
  serviceName: {{ $name }}-members
  replicas: {{ $release.replicas }}
  # Start all pods together, because no pod is ready until there is a quorum.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: {{ $name }}}
  template:
    metadata:
      labels:
        app: {{ $name }}
        {{- include "parley.texts" .Values.podLabels | indent 8 }}
      {{- include "parley.annotations" (list .Values.podAnnotations 6) }}
    spec:
      {{- include "parley.pod" . | nindent 6 }}
      automountServiceAccountToken: false
      # Makes the pod's pause container process 1. It reaps the orphans of the node's programs, which the JVM would leave as zombies.
      shareProcessNamespace: true
      # A node shuts down within 10 seconds.
      terminationGracePeriodSeconds: 15
      affinity:
        podAntiAffinity:
          {{- if eq .Values.spread.machines "required" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: {{ $name }}}
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: {{ $name }}}
          {{- end }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: {{ eq .Values.spread.zones "required" | ternary "DoNotSchedule" "ScheduleAnyway" }}
          labelSelector:
            matchLabels: {app: {{ $name }}}
      containers:
        - name: parley
          {{- include "parley.container" . | nindent 10 }}
          command: [parley-pod]
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: PARLEY_NODE_ID
              value: $(POD_NAME)
            - name: PARLEY_CLUSTER_ID
              value: kubernetes
            - name: PARLEY_CLUSTER_SECRET_FILE
              value: /etc/parley/secret
            # The first three pods create the cluster, and all others join it.
            - name: PARLEY_ZOOKEEPER_EMBEDDED_PEERS
              value: >-
                {{ range until 3 }}{{ if . }},{{ end }}{{ add1 . }}={{ $name }}-{{ . }}.{{ $members }}:2888:3888:2181/7070{{ end }}
            # The same at every size, so that scaling restarts no pod. Three pods are three voters.
            - name: PARLEY_CLUSTER_VOTERS
              value: "5"
            - name: PARLEY_HTTP_ADVERTISE_URL
              value: https://$(POD_NAME).{{ $members }}:7070
            # The host names of the client service.
            - name: PARLEY_HTTP_HOSTS
              value: {{ join "," $hosts | quote }}
            # Replaces a preStop hook: a terminating pod keeps serving until the proxies have stopped routing to it.
            {{- if not (hasKey $release.settings "http.stop-delay") }}
            - name: PARLEY_HTTP_STOP_DELAY
              value: 5s
            {{- end }}
            - name: PARLEY_TLS_DIRECTORY
              value: /tmp/tls
            - name: PARLEY_TLS_MODE
              value: require
            {{- range $key, $value := $release.settings }}
            - name: PARLEY_{{ regexReplaceAll "[.-]" $key "_" | upper }}
              value: {{ $value | quote }}
            {{- end }}
            {{- range .Values.env }}
            - {{ toJson . }}
            {{- end }}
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
          # Ready for linearizable reads and writes.
          readinessProbe:
            httpGet: {path: /readyz, port: http, scheme: HTTPS}
            # DNS may cache the pod's former address for this long, and the next pod must not stop before all nodes know the new one.
            # minReadySeconds would not do: evictions ignore it, and so do many versions of Kubernetes for parallel pods.
            initialDelaySeconds: {{ int .Values.dnsCacheSeconds }}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          resources: {{ toJson .Values.resources }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/parley}
            - {name: secrets, mountPath: /etc/parley, readOnly: true}
            - {name: tls, mountPath: /etc/parley-tls, readOnly: true}
            - {name: key, mountPath: /etc/parley-key, readOnly: true}
            - {name: admin, mountPath: /etc/parley-admin, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- range .Values.volumeMounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        {{- range $volume, $source := dict "secrets" $release.cluster "tls" $release.tls "key" $release.key "admin" $release.admin }}
        - name: {{ $volume }}
          secret:
            secretName: {{ $source.secret | quote }}
            defaultMode: 0440
            # With a list of keys, a pod does not start while one is missing.
            items:
              {{- range $source.keys | default (list "tls.crt" "tls.key" "ca.crt") }}
              - {key: {{ . }}, path: {{ . }}}
              {{- end }}
        {{- end }}
        - name: tmp
          emptyDir: {}
        {{- range .Values.volumes }}
        - {{ toJson . }}
        {{- end }}
  volumeClaimTemplates:
    # Kubernetes adds the first two fields, and Argo CD would report their absence as a difference.
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec: {{- include "parley.claim" .Values.storage | nindent 8 }}
