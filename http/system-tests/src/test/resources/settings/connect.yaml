# An ensemble that others run.
cluster:
  id: invoices
  secret-file: {home}/secret
  may-begin: true
zookeeper:
  session-timeout: 1m
  connect: 127.0.0.1:{zookeeper}/shared
