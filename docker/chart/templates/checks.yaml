{{- /* Refuses what values.schema.json cannot express. Without a cluster, lookup finds nothing; the Job "prepare" checks the Secrets then. */}}
{{- $release := include "parley.release" . | fromYaml }}

{{- if eq (toString .Values.enabled) "false" }}
{{- fail (printf "enabled is false, which takes effect only if a parent chart's dependency has 'condition: %s.enabled'" .Chart.Name) }}
{{- end }}

{{- if or (lt (int .Values.replicas) 3) (eq (int .Values.replicas) 4) }}
{{- fail (printf "replicas is %d, but must be 3, or 5 and more: fewer than three voters survive no failure, and four no more than three do" (int .Values.replicas)) }}
{{- end }}

{{- if and .Values.tls.existingSecret .Values.tls.issuerRef }}
{{- fail "tls.existingSecret and tls.issuerRef are both set, but the nodes have only one certificate" }}
{{- end }}
{{- if and .Values.tls.issuerRef (not .Values.tls.issuerRef.name) }}
{{- fail "tls.issuerRef.name is missing" }}
{{- end }}
{{- if and .Values.restore.claim (not .Values.restore.backup) }}
{{- fail "restore.claim is set without restore.backup, so the cluster would begin empty" }}
{{- end }}
{{- if and .Values.restore.claim (ne (toString .Values.restore.claim) (include "parley.backupsClaim" .)) (not .Values.restore.purpose) }}
{{- fail "restore.claim names the backups of another release; set restore.purpose to copy if that release keeps running, which deletes the hooks and stops the processes in this one, or to replace" }}
{{- end }}
{{- range list "app" "parley-client" }}
{{- if hasKey ($.Values.podLabels | default dict) . }}
{{- fail (printf "podLabels.%s cannot be set, because the chart selects its pods by that label" .) }}
{{- end }}
{{- end }}
{{- range $key, $_ := .Values.jobAnnotations }}
{{- if hasPrefix "helm.sh/hook" $key }}
{{- fail (printf "jobAnnotations.%s cannot be set, because the chart depends on the order of its Jobs" $key) }}
{{- end }}
{{- end }}

{{- $reserved := "^(node.id|cluster.(id|secret.*|may.begin|voters)|data.directory|http.(address|port|advertise.url|hosts)|config.key.file|access.initial.admin.file|tls.(directory|mode|cert.file|key.file|ca.file|client.certificates)|zookeeper.(connect|embedded.(peers|server.id)))$" }}
{{- range $key, $_ := $release.settings }}
{{- if regexMatch $reserved $key }}
{{- fail (printf "settings.%s cannot be set, because the chart depends on its own value" $key) }}
{{- end }}
{{- end }}
{{- range .Values.env }}
{{- if and (hasPrefix "PARLEY_" .name) (regexMatch $reserved (trimPrefix "PARLEY_" .name | lower)) }}
{{- fail (printf "env: %s cannot be set, because the chart depends on its own value" .name) }}
{{- end }}
{{- end }}

{{- /* Every namespace has this ConfigMap, so finding it shows that lookup works. */}}
{{- if lookup "v1" "ConfigMap" .Release.Namespace "kube-root-ca.crt" }}
{{- if not .Values.skipExistenceChecks }}
{{- $hint := "if this release creates it, set skipExistenceChecks" }}
{{- range $source := list $release.cluster $release.key $release.admin $release.tls }}
{{- if and $source.value $source.keys }}
{{- $secret := lookup "v1" "Secret" $.Release.Namespace $source.secret }}
{{- if not $secret }}
{{- fail (printf "%s: the Secret %s does not exist in the namespace %s; %s" $source.value $source.secret $.Release.Namespace $hint) }}
{{- end }}
{{- range $source.keys }}
{{- if not (dig "data" . "" $secret) }}
{{- fail (printf "%s: the Secret %s lacks the key %s" $source.value $source.secret .) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- with .Values.backup.existingClaim }}
{{- if not (lookup "v1" "PersistentVolumeClaim" $.Release.Namespace .) }}
{{- fail (printf "backup.existingClaim: the PersistentVolumeClaim %s does not exist; %s" . $hint) }}
{{- end }}
{{- end }}
{{- end }}

{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace $release.name }}
{{- $claim := (first .spec.volumeClaimTemplates).spec }}
{{- if ne (include "parley.gibibytes" $claim.resources.requests.storage) (include "parley.gibibytes" $.Values.storage.size) }}
{{- fail (printf "storage.size is %s, but the release has %s, and Kubernetes cannot change that in a StatefulSet; see 'Scale' in docker/README.md" $.Values.storage.size $claim.resources.requests.storage) }}
{{- end }}
{{- $class := $.Values.storage.className | default "" }}
{{- if ne ($claim.storageClassName | default "") $class }}
{{- fail (printf "storage.className is %q, but the release has %q; to move the data, restore a backup into a new release" $class ($claim.storageClassName | default "")) }}
{{- end }}
{{- end }}

{{- if $release.backupClaim }}
{{- with lookup "v1" "PersistentVolumeClaim" .Release.Namespace (include "parley.backupsClaim" .) }}
{{- if lt (include "parley.gibibytes" .spec.resources.requests.storage | int) (include "parley.gibibytes" $.Values.backup.size | int) }}
{{- fail (printf "backup.size is %s, but the claim %s has %s, and the chart never changes it; enlarge the claim first" $.Values.backup.size .metadata.name .spec.resources.requests.storage) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
