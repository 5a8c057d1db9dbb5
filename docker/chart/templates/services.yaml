{{- $name := include "parley.name" . }}
# Gives the members stable DNS names, such as parley-0.parley-members, which they use to find each other.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-members
  namespace: {{ .Release.Namespace | quote }}
  labels: {app: {{ $name }}, parley-service: members}
spec:
  clusterIP: None
  # Members must find each other before they are ready: an ensemble without a quorum is never ready.
  publishNotReadyAddresses: true
  selector: {app: {{ $name }}}
  ports:
    - {name: http, port: 7070, appProtocol: https}
    - {name: zookeeper, port: 2181}
    - {name: quorum, port: 2888}
    - {name: election, port: 3888}
    - {name: joined-zk, port: 17070}
    - {name: joined-quorum, port: 22070}
    - {name: joined-election, port: 27070}
---
# The service for clients, which routes only to ready pods.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {app: {{ $name }}}
  {{- include "parley.annotations" (list .Values.service.annotations 2) }}
spec:
  type: {{ .Values.service.type }}
  selector: {app: {{ $name }}}
  ports:
    - {name: http, port: 7070, appProtocol: https}
