# Like the Secret of an ExternalSecret, this one appears only after the hooks that precede an installation.
apiVersion: v1
kind: Secret
metadata:
  name: shop-secrets
data: {{- (.Files.Glob "secrets/*").AsSecrets | nindent 2 }}
