# A cluster of three nodes with TLS and access control; see ../README.md. Render it with: kubectl kustomize docker/kubernetes
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - services.yaml
  - nodes.yaml
  - network-policy.yaml
  - disruption-budget.yaml
