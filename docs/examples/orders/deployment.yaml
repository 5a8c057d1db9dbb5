# The image of the Dockerfile beside this file, configured by the cluster of docker/kubernetes.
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
      labels: {app: orders, parley-client: "true"}
    spec:
      enableServiceLinks: false
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 45
      securityContext: {runAsNonRoot: true, fsGroup: 1000}
      containers:
        - name: orders
          image: orders:1
          args: [--profile, prod, --client, "$(POD_NAME),zone=a", --, node, /app/server.js, "8080", "0.0.0.0"]
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - {name: PARLEY_ENDPOINT, value: "https://parley.default:7070"}
            - {name: PARLEY_CA_FILE, value: /etc/orders/ca.pem}
            - {name: PARLEY_ACCESS_FILE, value: /etc/orders/orders.access}
          resources:
            limits: {memory: 256Mi}
          securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false}
          volumeMounts:
            - {name: credentials, mountPath: /etc/orders, readOnly: true}
            - {name: cache, mountPath: /var/cache/orders}
      volumes:
        - name: credentials
          secret: {secretName: orders-parley}
        - name: cache
          emptyDir: {medium: Memory}
