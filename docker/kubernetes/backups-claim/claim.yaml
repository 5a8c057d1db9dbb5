# The same claim as ../backups-claim.yaml, which Kustomize cannot load from here.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: parley-backups
  labels:
    # kubectl ignores the annotations, so a restore spares the claim with: kubectl delete -k . --selector '!parley-keep'
    parley-keep: "true"
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 20Gi}
