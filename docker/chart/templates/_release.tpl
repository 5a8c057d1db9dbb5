{{/* The name of the StatefulSet and of the clients' Service, and the prefix of all other names. It leaves room for their suffixes. */}}
{{- define "parley.name" -}}
{{- $name := ternary .Release.Name (printf "%s-parley" .Release.Name) (contains "parley" .Release.Name) -}}
{{- if regexMatch "^[a-z][a-z0-9-]{0,39}$" $name -}}
{{ $name }}
{{- else -}}
parley-{{ .Release.Name | replace "." "-" | trunc 24 }}-{{ sha256sum .Release.Name | trunc 8 }}
{{- end -}}
{{- end }}

{{- define "parley.backupsClaim" -}}
{{ .Values.backup.existingClaim | default (printf "%s-backups" (include "parley.name" .)) }}
{{- end }}

{{- define "parley.claim" -}}
accessModes: [ReadWriteOnce]
{{- with .className }}
storageClassName: {{ . | quote }}
{{- end }}
resources:
  requests: {storage: {{ .size }}}
{{- end }}

{{/* Takes the prefix and the map. --set hooks.hosts=a gives nested maps, and a file may have either form. */}}
{{- define "parley.settings" -}}
{{- range $key, $value := .map }}
{{- if kindIs "map" $value }}
{{- include "parley.settings" (dict "prefix" (printf "%s%s." $.prefix $key) "map" $value) }}
{{- else if kindIs "slice" $value }}
{{ print $.prefix $key | quote }}: {{ join "," $value | quote }}
{{- else if not (kindIs "invalid" $value) }}
{{ print $.prefix $key | quote }}: {{ ternary $value (toJson $value) (kindIs "string" $value) | quote }}
{{- end }}
{{- end }}
{{- end }}

{{/* What the templates and the Jobs know of the release. The Jobs read it into the record ChartRelease. */}}
{{- define "parley.release" -}}
{{- $name := include "parley.name" . -}}
{{- $service := printf "%s.%s" $name .Release.Namespace -}}
name: {{ $name | quote }}
namespace: {{ .Release.Namespace | quote }}
replicas: {{ int .Values.replicas }}
{{- range $kind, $key := dict "cluster" "secret" "key" "config.key" "admin" "admin.access" }}
{{- $own := get $.Values.existingSecrets $kind }}
{{ $kind }}:
  secret: {{ $own | default (printf "%s-%s" $name $kind) | quote }}
  value: "{{ if $own }}existingSecrets.{{ $kind }}{{ end }}"
  keys: [{{ $key }}]
{{- end }}
{{- if .Values.tls.issuerRef }}
tls: {secret: {{ $name }}-cert-manager, value: tls.issuerRef, keys: []}
{{- else if .Values.tls.existingSecret }}
tls: {secret: {{ .Values.tls.existingSecret | quote }}, value: tls.existingSecret, keys: [tls.crt, tls.key, ca.crt]}
{{- else }}
tls: {secret: {{ $name }}-tls, value: "", keys: [tls.crt, tls.key, ca.crt]}
{{- end }}
hosts:
  - "*.{{ $name }}-members.{{ .Release.Namespace }}.svc"
  - localhost
  {{- $serviceNames := list $name $service (printf "%s.svc" $service) (printf "%s.svc.%s" $service .Values.clusterDomain) }}
  {{- range concat $serviceNames (.Values.tls.hosts | default list) }}
  - {{ . | quote }}
  {{- end }}
dataClaim: {{- include "parley.claim" .Values.storage | nindent 2 }}
{{- if and .Values.backup.enabled (not .Values.backup.existingClaim) }}
backupClaim: {{- include "parley.claim" .Values.backup | nindent 2 }}
{{- else }}
backupClaim: {}
{{- end }}
restore:
  backup: {{ .Values.restore.backup | default "" | quote }}
  claim: {{ .Values.restore.claim | default (include "parley.backupsClaim" .) | quote }}
tokens: { {{- if .Values.backup.enabled }}backup: manage cluster, {{ end }}{{ if .Values.monitoring.enabled }}metrics: read cluster{{ end -}} }
settings: {{ include "parley.settings" (dict "prefix" "" "map" .Values.settings) | fromYaml | toJson }}
{{- end }}

{{/* Kubernetes stores 1024Gi as 1Ti. */}}
{{- define "parley.gibibytes" }}{{ mul (regexFind "^[0-9]+" .) (ternary 1024 1 (hasSuffix "Ti" .)) }}{{ end }}
