apiVersion: batch/v1
kind: CronJob
metadata:
  name: parley-backup
spec:
  schedule: "17 2 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      template:
        metadata:
          labels: {app: parley-backup, parley-client: "true"}
        spec:
          restartPolicy: Never
          enableServiceLinks: false
          automountServiceAccountToken: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 7070
            runAsGroup: 7070
            fsGroup: 7070
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile: {type: RuntimeDefault}
          containers:
            - name: backup
              image: parley:latest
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
                  ls ./*.backup | head -n -14 | xargs -r rm
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: {drop: [ALL]}
              env:
                - name: PARLEY_ENDPOINT
                  value: https://parley-0.parley-members:7070,https://parley-1.parley-members:7070,https://parley-2.parley-members:7070
                - name: PARLEY_CA_FILE
                  value: /etc/parley/nodes-ca.pem
                - name: PARLEY_ACCESS_FILE
                  value: /etc/parley/backup.access
              resources:
                requests: {cpu: 100m, memory: 512Mi}
                limits: {memory: 512Mi}
              volumeMounts:
                - {name: backups, mountPath: /backups}
                - {name: access, mountPath: /etc/parley, readOnly: true}
                - {name: tmp, mountPath: /tmp}
          volumes:
            - name: backups
              persistentVolumeClaim: {claimName: parley-backups}
            - name: access
              projected:
                defaultMode: 0440
                sources:
                  - secret:
                      name: parley
                      items: [{key: nodes-ca.pem, path: nodes-ca.pem}]
                  - secret:
                      name: parley-backup
                      items: [{key: backup.access, path: backup.access}]
            - name: tmp
              emptyDir: {}
