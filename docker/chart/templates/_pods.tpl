{{/* Labels and annotations must be strings, but --set turns digits into a number. */}}
{{- define "parley.texts" -}}
{{- range $key, $value := . }}
{{ $key | quote }}: {{ ternary $value (toJson $value) (kindIs "string" $value) | quote }}
{{- end }}
{{- end }}

{{/* Takes the annotations and the indentation, and renders nothing without annotations. */}}
{{- define "parley.annotations" -}}
{{- with first . }}{{ print "annotations:" (include "parley.texts" . | indent 2) | nindent (last $) }}{{ end }}
{{- end }}

{{/* What all pods have in common. Together with parley.container, it passes the Pod Security level "restricted". */}}
{{- define "parley.pod" -}}
# Service links would add variables such as PARLEY_PORT, which are not valid node settings.
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  {{- if and .Values.userId (not (.Capabilities.APIVersions.Has "security.openshift.io/v1")) }}
  runAsUser: {{ int .Values.userId }}
  runAsGroup: {{ int .Values.userId }}
  fsGroup: {{ int .Values.userId }}
  {{- end }}
  # Otherwise every start would make the node's private files readable by the group.
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ . | quote }}
  {{- end }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{- include "parley.texts" . | indent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{ toJson . }}
{{- end }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ . | quote }}
{{- end }}
{{- end }}

{{- define "parley.container" -}}
{{- $tag := .Values.image.tag | default .Chart.AppVersion -}}
image: "{{ .Values.image.repository }}:{{ ternary $tag (toJson $tag) (kindIs "string" $tag) }}"
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{/* The specification of a Job that runs a step of parley-job. Takes the root, the step and the service account. */}}
{{- define "parley.step" -}}
{{- $release := include "parley.release" .root | fromYaml -}}
{{- /* The Job "prepare" does not look for a Secret of which it needs no key. */ -}}
{{- range list $release.cluster $release.key $release.admin $release.tls -}}
{{- if and .value $.root.Values.skipExistenceChecks }}{{ $_ := set . "keys" list }}{{ end -}}
{{- end -}}
# A refusal is final, and the program itself retries whatever may pass.
backoffLimit: 0
template:
  metadata:
    labels:
      app: {{ $release.name }}-job
      parley-client: "true"
      {{- include "parley.texts" .root.Values.podLabels | indent 6 }}
    {{- include "parley.annotations" (list .root.Values.jobPodAnnotations 4) }}
  spec:
    restartPolicy: Never
    serviceAccountName: {{ .account }}
    {{- include "parley.pod" .root | nindent 4 }}
    containers:
      - name: {{ .step }}
        {{- include "parley.container" .root | nindent 8 }}
        command: [parley-job, {{ .step }}]
        workingDir: /tmp
        env:
          - name: RELEASE
            value: {{ toJson $release | quote }}
          - name: JOB_NAME
            valueFrom: {fieldRef: {fieldPath: "metadata.labels['job-name']"}}
        resources:
          requests: {cpu: 100m, memory: 256Mi}
          limits: {memory: 256Mi}
        volumeMounts:
          - {name: tmp, mountPath: /tmp}
    volumes:
      - name: tmp
        emptyDir: {}
{{- end }}

{{/* A service account with a role. Takes the root, the name, the rules, and the annotations of all three objects. */}}
{{- define "parley.account" -}}
{{- $metadata := dict "name" .name "namespace" .root.Release.Namespace "annotations" .annotations | toJson -}}
apiVersion: v1
kind: ServiceAccount
metadata: {{ $metadata }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{ $metadata }}
rules: {{- .rules | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{ $metadata }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ .name }}}
subjects:
  - {kind: ServiceAccount, name: {{ .name }}, namespace: {{ .root.Release.Namespace | quote }}}
{{- end }}
