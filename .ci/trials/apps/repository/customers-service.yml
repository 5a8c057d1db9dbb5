both: from YAML
only-yaml: true
