# A ZooKeeper server for this node alone.
cluster:
  id: orders
  secret-file: {home}/secret
zookeeper:
  session-timeout: 30000ms
  embedded:
    address: 127.0.0.1
    server-id: 2
    client-port: {client}
