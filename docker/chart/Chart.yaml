apiVersion: v2
name: parley
description: A replicated key-value and configuration store, with TLS and access control.
type: application
# Both are the version in pom.xml.
version: 1.5.0
appVersion: 1.5.0
