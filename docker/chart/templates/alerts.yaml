{{- if .Values.monitoring.enabled }}
{{- $name := include "parley.name" . }}
{{- /* alerts.yaml is a copy of the manifest. Each series is limited to this release, so that two releases do not raise each other's alerts. */}}
{{- $own := printf "job=\"%s-members\",namespace=\"%s\"" $name .Release.Namespace }}
{{- $rules := .Files.Get "alerts.yaml" | fromYaml }}
{{- range (first $rules.spec.groups).rules }}
{{- $expr := regexReplaceAll "(parley_[a-z_]+)" (replace "job=~\"parley|parley-members\"" $own .expr) (printf "${1}{%s}" $own) }}
{{- $_ := set . "expr" (replace "}{" "," $expr) }}
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    app: {{ $name }}
    {{- include "parley.texts" .Values.monitoring.labels | indent 4 }}
spec: {{- toYaml $rules.spec | nindent 2 }}
{{- end }}
