{{- define "parley.renewalRules" -}}
- {apiGroups: [""], resources: [secrets], verbs: [get], resourceNames: [{{ . }}-ca]}
- {apiGroups: [""], resources: [secrets], verbs: [get, patch], resourceNames: [{{ . }}-tls]}
{{- end }}

{{- $release := include "parley.release" . | fromYaml }}
{{- $name := $release.name }}
{{- if .Values.tls.issuerRef }}
{{- $addresses := list }}
{{- $names := list }}
{{- range $release.hosts }}
{{- if regexMatch "^[0-9.]+$" . }}{{ $addresses = append $addresses . }}{{ else }}{{ $names = append $names . }}{{ end }}
{{- end }}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
spec:
  secretName: {{ $release.tls.secret }}
  issuerRef: {{ toJson .Values.tls.issuerRef }}
  commonName: {{ $name }}
  dnsNames: {{ toJson $names }}
  {{- with $addresses }}
  ipAddresses: {{ toJson . }}
  {{- end }}
  # Nodes are each other's clients.
  usages: [digital signature, server auth, client auth]
  privateKey: {algorithm: ECDSA, size: 256}
{{- else if not .Values.tls.existingSecret }}
{{ include "parley.account" (dict "root" . "name" (print $name "-renew") "annotations" dict "rules" (include "parley.renewalRules" $name)) }}
---
# Renews the certificate in the last third of its year. The nodes load it without a restart.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}-renew
  namespace: {{ .Release.Namespace | quote }}
spec:
  schedule: "43 11 * * 2"
  concurrencyPolicy: Replace
  successfulJobsHistoryLimit: 1
  jobTemplate:
    {{- with .Values.jobAnnotations }}
    metadata: {{- include "parley.annotations" (list . 6) }}
    {{- end }}
    spec:
      {{- include "parley.step" (dict "root" . "step" "renew" "account" (print $name "-renew")) | nindent 6 }}
{{- end }}
