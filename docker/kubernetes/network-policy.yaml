# Admits the members, and pods in any namespace with the label parley-client=true.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: parley
spec:
  podSelector:
    matchLabels: {app: parley}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {app: parley}
    - from:
        - namespaceSelector: {}
          podSelector:
            matchLabels: {parley-client: "true"}
      ports:
        - port: http
