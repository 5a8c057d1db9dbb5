# Reduces a list of objects to what the chart and the manifests must have in common. Each step removes one intended difference.

# Only the chart has Jobs that create Secrets and claims.
map(select(.kind != "PersistentVolumeClaim" and (.metadata.name | test("^parley-(hooks|renew|prepare|finish)") | not)))
| map(del(.metadata.namespace, .metadata.annotations))

# The chart states some defaults, and limits its monitoring to its own release.
| del(.. | .imagePullPolicy?, (select(.type? == "ClusterIP") | .type))
| del(.[] | select(.kind == "ServiceMonitor") | .spec.selector.matchLabels.app)
| (.. | .expr? | strings) |= (gsub("job=~?\"(parley[|])?parley-members\"(,namespace=\"default\")?,?"; "") | gsub("\\{\\}"; ""))

# The chart knows its namespace, and the nodes' addresses in the manifests cannot change any more.
| del(.. | select(.name? == "POD_NAMESPACE"))
| (.. | strings) |= (gsub("\\$\\(POD_NAMESPACE\\)"; "default") | gsub("-members\\.default\\.svc"; "-members"))

# The manifests keep the certificates in the Secret "parley", and their other Secrets are optional.
| (.[] | select(.kind == "StatefulSet") | .spec.template.spec.volumes) |= (map(del(.secret.items, .secret.optional)) | sort_by(.name))
| (.. | strings) |= ({"parley-cluster": "parley", "parley-tls": "parley", "ca.crt": "nodes-ca.pem"}[.] // .)

| sort_by(.kind, .metadata.name)
