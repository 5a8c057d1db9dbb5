# The claim that the StatefulSet would create for its first pod with the default size and class. The manual's commands derive the claim
# from your own StatefulSet instead, and leave this one out.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-parley-0
  labels: {app: parley}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 10Gi}
---
# Fails, and changes nothing, if the claim has data.
apiVersion: batch/v1
kind: Job
metadata:
  name: parley-restore
spec:
  backoffLimit: 0
  # A finished pod keeps its claims from being deleted.
  ttlSecondsAfterFinished: 600
  template:
    metadata:
      labels: {app: parley-job}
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
        - name: restore
          image: parley:latest
          # For an earlier backup, replace "latest" with the name of its file.
          command: [parley-job, restore, latest]
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          resources:
            requests: {cpu: 100m, memory: 512Mi}
            limits: {memory: 512Mi}
          volumeMounts:
            - {name: data, mountPath: /var/lib/parley}
            - {name: backups, mountPath: /backups, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: data
          persistentVolumeClaim: {claimName: data-parley-0}
        - name: backups
          persistentVolumeClaim: {claimName: parley-backups}
        - name: tmp
          emptyDir: {}
