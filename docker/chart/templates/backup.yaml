{{- if .Values.backup.enabled }}
{{- $release := include "parley.release" . | fromYaml }}
{{- $name := $release.name }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}-backup
  namespace: {{ .Release.Namespace | quote }}
spec:
  schedule: {{ .Values.backup.schedule | quote }}
  concurrencyPolicy: Forbid
  jobTemplate:
    {{- with .Values.jobAnnotations }}
    metadata: {{- include "parley.annotations" (list . 6) }}
    {{- end }}
    spec:
      backoffLimit: 3
      template:
        metadata:
          labels:
            app: {{ $name }}-backup
            parley-client: "true"
            {{- include "parley.texts" .Values.podLabels | indent 12 }}
          {{- include "parley.annotations" (list .Values.jobPodAnnotations 10) }}
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          {{- include "parley.pod" . | nindent 10 }}
          containers:
            - name: backup
              {{- include "parley.container" . | nindent 14 }}
              workingDir: /backups
              command: [/bin/sh, -euc]
              args:
                - |
                  file=$(date -u +%Y-%m-%dT%H-%M-%S).backup
                  if ! parley backup --out "$file"; then
                    # A backup that lacks chat messages must not displace the complete ones.
                    [ ! -e "$file" ] || mv -f "$file" incomplete
                    exit 1
                  fi
                  ls ./*.backup | head -n -{{ int .Values.backup.keep }} | xargs -r rm
              env:
                - name: PARLEY_ENDPOINT
                  value: {{ range until 3 }}{{ if . }},{{ end }}https://{{ $name }}-{{ . }}.{{ $name }}-members.{{ $.Release.Namespace }}.svc:7070{{ end }}
                - name: PARLEY_CA_FILE
                  value: /etc/parley/nodes-ca.pem
                - name: PARLEY_ACCESS_FILE
                  value: /etc/parley/backup.access
              resources: {{ toJson .Values.backup.resources }}
              volumeMounts:
                - {name: backups, mountPath: /backups}
                - {name: access, mountPath: /etc/parley, readOnly: true}
                - {name: tmp, mountPath: /tmp}
          volumes:
            - name: backups
              persistentVolumeClaim: {claimName: {{ include "parley.backupsClaim" . | quote }}}
            - name: access
              projected:
                defaultMode: 0440
                sources:
                  - secret:
                      name: {{ $release.tls.secret | quote }}
                      items: [{key: ca.crt, path: nodes-ca.pem}]
                  - secret:
                      name: {{ $name }}-backup
                      items: [{key: backup.access, path: backup.access}]
            - name: tmp
              emptyDir: {}
{{- end }}
