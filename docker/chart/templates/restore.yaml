{{- $release := include "parley.release" . | fromYaml }}
{{- if and .Values.restore.backup (not (lookup "apps/v1" "StatefulSet" .Release.Namespace $release.name)) }}
# Runs after the Job "prepare", which has found no data, and has created the claim of the first pod. The other pods copy the data from it.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $release.name }}-restore
  namespace: {{ .Release.Namespace | quote }}
  annotations:
    # After a failed installation, "helm upgrade --install" is an upgrade.
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-weight: "1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-succeeded,hook-failed
    {{- include "parley.texts" .Values.jobAnnotations | indent 4 }}
spec:
  backoffLimit: 0
  # A finished pod keeps its claims from being deleted.
  ttlSecondsAfterFinished: 600
  template:
    metadata:
      labels:
        app: {{ $release.name }}-job
        {{- include "parley.texts" .Values.podLabels | indent 8 }}
      {{- include "parley.annotations" (list .Values.jobPodAnnotations 6) }}
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      {{- include "parley.pod" . | nindent 6 }}
      containers:
        - name: restore
          {{- include "parley.container" . | nindent 10 }}
          command:
            - parley-job
            - restore
            - {{ .Values.restore.backup | quote }}
            {{- if eq (toString .Values.restore.purpose) "copy" }}
            - --copy
            {{- end }}
            {{- with .Values.restore.above }}
            - --above={{ . }}
            {{- end }}
          resources: {{ toJson .Values.backup.resources }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/parley}
            - {name: backups, mountPath: /backups, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: data
          persistentVolumeClaim: {claimName: data-{{ $release.name }}-0}
        - name: backups
          persistentVolumeClaim: {claimName: {{ $release.restore.claim | quote }}}
        - name: tmp
          emptyDir: {}
{{- end }}
