# docker/README.md explains how to install, scale, back up and restore. Unknown keys are refused.

image:
  repository: parley
  # Default: the chart's version.
  tag: ""
  pullPolicy: IfNotPresent
  # The names of Secrets for the registry.
  pullSecrets: []

# The number of nodes: 3, or 5 and more. At most five of them vote.
replicas: 3

# The volume of each node. Kubernetes does not let an upgrade change these values.
storage:
  size: 10Gi
  # Default: the cluster's default class.
  className: ""

# Half of the memory is heap.
resources:
  requests: {cpu: 250m, memory: 1Gi}
  limits: {memory: 1Gi}

# How long your cluster's DNS caches an address. A pod gets a new address at every restart, and is not ready before all others can know it.
dnsCacheSeconds: 30

# Whether the nodes must run on different machines, and evenly in the zones: preferred or required.
spread:
  machines: preferred
  zones: preferred
# These four also apply to the Jobs.
nodeSelector: {}
tolerations: []
priorityClassName: ""
podLabels: {}

# A change restarts the nodes, one at a time.
podAnnotations: {}
# For all Jobs, and for their pods. A service mesh may need {linkerd.io/inject: disabled} on the pods, because a sidecar keeps a Job running.
jobAnnotations: {}
jobPodAnnotations: {}

# The user and group of all pods. Set it to null if your platform assigns them; on OpenShift the chart does so itself.
userId: 7070

# Settings from node.example.yaml, such as {compaction.age: 24h, hooks.hosts: [chat.example.org]}.
settings: {}
# As in a pod's specification, for example for PARLEY_JAVA_OPTIONS, or for a file that a setting names.
env: []
volumes: []
volumeMounts: []

# The Service for clients.
service:
  type: ClusterIP
  annotations: {}
clusterDomain: cluster.local

# Admits only pods with the label parley-client: "true", and the further sources in "from", such as {ipBlock: {cidr: 10.0.0.0/8}}.
networkPolicy:
  enabled: true
  from: []

# The names of your own Secrets, in place of those that the chart generates.
existingSecrets:
  # With the key "secret": the secret with which the nodes authenticate each other.
  cluster: ""
  # With the key "config.key": the encryption key for secret values.
  key: ""
  # With the key "admin.access": an administrator's token.
  admin: ""
# Set this if your own Secrets or your claim for backups are created together with the release, by a parent chart or from an ExternalSecret.
# The pods then wait for these objects. By default, the chart refuses the name of an object that does not exist yet.
skipExistenceChecks: false

# By default, the chart creates a CA and a certificate, and renews the certificate.
tls:
  # Further host names or addresses by which clients reach the nodes.
  hosts: []
  # Your own Secret, with the keys tls.crt, tls.key and ca.crt.
  existingSecret: ""
  # The issuer from which cert-manager gets the certificate, such as {kind: ClusterIssuer, name: internal-ca}.
  issuerRef: {}

backup:
  enabled: false
  schedule: "17 2 * * *"
  # The number of backups to keep.
  keep: 14
  # The chart creates the claim <name>-backups with this size and class, and never changes or deletes it.
  size: 20Gi
  className: ""
  # Your own claim in its place.
  existingClaim: ""
  # Also those of the restore.
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 512Mi}

restore:
  # Begins a new release with this backup: the name of a file, or "latest".
  backup: ""
  # The claim that has the file. Default: the claim for backups.
  claim: ""
  # "copy" deletes the hooks and stops the processes, so that the release can run beside the original. "replace" keeps them. Required
  # with another claim than the default.
  purpose: ""
  # Only if the restore asks for --above: that revision, in quotes.
  above: ""

# A ServiceMonitor and alerts for the Prometheus operator.
monitoring:
  enabled: false
  # The labels by which your Prometheus selects both.
  labels: {}
