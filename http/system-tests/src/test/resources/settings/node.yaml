# Settings of a node, none with its default. The other files say how it reaches ZooKeeper.
node:
  id: n7
  labels: [zone=a, disk=ssd]
data:
  directory: {home}/node
http:
  address: localhost
  port: {port}
  advertise-url: http://localhost:{port}
  hosts: [proxy.example]
  allow-plaintext: true
  stop-delay: 10ms
access:
  open: [metrics]
audit:
  level: writes
  when-full: refuse
cors:
  origins: [https://app.example, 'http://localhost:3000']
hooks:
  hosts: ['localhost:{service}']
  networks: [127.0.0.0/8]
  secret-file: {home}/secret
spring:
  stale-reads: true
prometheus:
  url: http://localhost:{service}/prometheus
  user: parley
  secret-file: {home}/secret
log:
  bytes-max: 32MiB
storage:
  memtable-bytes: 2048KiB
  flush-interval: 500ms
  reserve: 1B
compaction:
  age: 30m
  revisions: 1000
backup:
  directory: {home}/backups
limits:
  key-bytes: 100B
  value-bytes: 2KiB
  operations: 3
  request-bytes: 4KiB
requests:
  queue-max: 100
processes:
  commands:
    say: [/bin/echo, '{words}']
    stop: [/bin/true]
  guard-timeout: 2500ms
  callback-hosts: ['localhost:{service}']
  output-file-bytes-max: 2KiB
  output-files: 2
logging:
  file: {home}/node.log
  format: json
  file-bytes-max: 1MiB
