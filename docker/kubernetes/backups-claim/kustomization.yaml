# The claim of the component backup, for tools that prune whatever a kustomization does not render. See ../../README.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - claim.yaml
