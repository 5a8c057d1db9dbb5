image:
  repository: parley
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []
replicas: 3
storage:
  size: 10Gi
  className: ""
resources:
  requests: {cpu: 250m, memory: 1Gi}
  limits: {memory: 1Gi}
dnsCacheSeconds: 30
spread:
  machines: preferred
  zones: preferred
nodeSelector: {}
tolerations: []
priorityClassName: ""
podLabels: {}
podAnnotations: {}
jobAnnotations: {}
jobPodAnnotations: {}
userId: 7070
settings: {}
env: []
volumes: []
volumeMounts: []
service:
  type: ClusterIP
  annotations: {}
clusterDomain: cluster.local
networkPolicy:
  enabled: true
  from: []
existingSecrets:
  cluster: ""
  key: ""
  admin: ""
skipExistenceChecks: false
tls:
  hosts: []
  existingSecret: ""
  issuerRef: {}
backup:
  enabled: false
  schedule: "17 2 * * *"
  keep: 14
  size: 20Gi
  className: ""
  existingClaim: ""
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 512Mi}
restore:
  backup: ""
  claim: ""
monitoring:
  enabled: false
  labels: {}
