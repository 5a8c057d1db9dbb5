# Runs the unchanged image of the orders service with its configuration from Parley. docs/guides/containers.md explains this file.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: orders
---
apiVersion: v1
kind: Service
metadata:
  name: orders
spec:
  selector: {app: orders}
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
spec:
  replicas: 5
  selector:
    matchLabels: {app: orders}
  template:
    metadata:
      # Parley's network policy admits only pods with the label parley-client.
      labels: {app: orders, parley-client: "true"}
    spec:
      serviceAccountName: orders
      automountServiceAccountToken: false
      # Otherwise a Service named db sets DB_PORT, which would override db/port in the configuration.
      enableServiceLinks: false
      # Lets the pod's pause container reap orphaned processes.
      shareProcessNamespace: true
      # "parley run" gives the program 30 seconds to stop, and then sends its last reports.
      terminationGracePeriodSeconds: 45
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      initContainers:
        - name: copy-parley
          image: parley-client:latest
          command: [cp, -Rf, /opt/parley/., /target]
          resources:
            requests: {cpu: 50m, memory: 128Mi}
            limits: {memory: 128Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: parley, mountPath: /target}
      containers:
        - name: orders
          image: orders:1
          command:
            - /opt/parley/parley
            - run
            - orders
            - --env=prod
            - --ready=http://127.0.0.1:8080/health
            - --max-restarting=1
            - --settle=2s
            - --splay=0s
            - --cache=/var/cache/parley
            - --wait=5m
            - --
          # The image's own ENTRYPOINT and CMD, which "command" replaces.
          args: [node, /app/server.js, "8080", "0.0.0.0"]
          env:
            - {name: PARLEY_ENDPOINT, value: "https://parley.default:7070"}
            - {name: PARLEY_CA_FILE, value: /var/run/parley/ca.pem}
            - {name: PARLEY_ACCESS_FILE, value: /var/run/parley/token}
            # The program's own setting: after SIGTERM, it keeps serving until the readiness probe has taken it out of the Service.
            - {name: DRAIN_SECONDS, value: "5"}
          ports:
            - {name: http, containerPort: 8080}
          readinessProbe:
            httpGet: {path: /health, port: http}
            periodSeconds: 1
            timeoutSeconds: 2
            failureThreshold: 2
          # The memory is for both the program and "parley run".
          resources:
            requests: {cpu: 50m, memory: 256Mi}
            limits: {memory: 256Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: parley, mountPath: /opt/parley, readOnly: true}
            - {name: parley-credentials, mountPath: /var/run/parley, readOnly: true}
            - {name: parley-cache, mountPath: /var/cache/parley}
      volumes:
        - name: parley
          emptyDir: {}
        - name: parley-credentials
          projected:
            sources:
              - serviceAccountToken: {audience: parley, path: token}
              - configMap: {name: parley-ca}
        # In memory, because the cache contains decrypted secrets.
        - name: parley-cache
          emptyDir: {medium: Memory}
