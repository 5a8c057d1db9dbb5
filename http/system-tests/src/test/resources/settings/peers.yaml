# One of an embedded ensemble.
cluster:
  id: orders
  secret: a-secret-of-this-cluster
zookeeper:
  session-timeout: 20s
  embedded:
    address: 127.0.0.1
    server-id: 7
    election-timeout: 3s
    peers: ['7=127.0.0.1:{quorum}:{election}:{client}/{port}']
