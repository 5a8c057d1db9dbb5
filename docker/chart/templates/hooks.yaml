{{- /*
Secrets and the backups' claim are created in the cluster by these Jobs, and not rendered: "helm template" cannot look up an existing Secret,
so each rendering would replace the key of the stored secrets.
*/}}
{{- $release := include "parley.release" . | fromYaml }}
{{- $name := $release.name }}
{{- $before := "pre-install,pre-upgrade,pre-rollback" }}
{{- $after := "post-install,post-upgrade,post-rollback" }}
{{- $cleanup := "before-hook-creation,hook-succeeded" }}

{{- define "parley.hookRules" -}}
{{- $updated := list (print .name "-tls") (print .name "-backup") (print .name "-metrics") -}}
- apiGroups: [""]
  resources: [secrets]
  verbs: [get]
  resourceNames: {{ concat $updated (list .cluster.secret .key.secret .admin.secret .tls.secret (print .name "-ca")) | uniq | toJson }}
- {apiGroups: [""], resources: [secrets], verbs: [patch], resourceNames: {{ toJson $updated }}}
# Kubernetes cannot limit "create" to certain names.
- {apiGroups: [""], resources: [secrets], verbs: [create]}
- {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [list, create]}
- {apiGroups: [apps], resources: [statefulsets], verbs: [get, patch], resourceNames: [{{ .name }}]}
- {apiGroups: [batch], resources: [jobs], verbs: [get]}
{{- end }}

{{- /* Exists only while the hooks run. */}}
{{- $annotations := dict "helm.sh/hook" (print $before "," $after) "helm.sh/hook-weight" "-1" "helm.sh/hook-delete-policy" $cleanup }}
{{ include "parley.account" (dict "root" . "name" (print $name "-hooks") "annotations" $annotations "rules" (include "parley.hookRules" $release)) }}

{{- range $step, $events := dict "prepare" $before "finish" $after }}
{{- $job := include "parley.step" (dict "root" $ "step" $step "account" (print $name "-hooks")) }}
---
apiVersion: batch/v1
kind: Job
metadata:
  # kubectl apply cannot change a Job, so other values give another name.
  name: {{ $name }}-{{ $step }}-{{ sha256sum $job | trunc 6 }}
  namespace: {{ $.Release.Namespace | quote }}
  annotations:
    helm.sh/hook: {{ $events }}
    helm.sh/hook-delete-policy: {{ $cleanup }}
    helm.sh/hook-output-log-policy: hook-failed
    {{- include "parley.texts" $.Values.jobAnnotations | indent 4 }}
spec:
  ttlSecondsAfterFinished: 600
  {{- $job | nindent 2 }}
{{- end }}
