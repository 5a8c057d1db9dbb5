# Three nodes, each with a member of the embedded ZooKeeper ensemble.
#   docker compose -f docker/compose.yaml up --build --wait
#   curl -X PUT 127.0.0.1:7071/v1/kv/greeting -d hello
#   curl        127.0.0.1:7072/v1/kv/greeting
# Two more nodes join, and become voters, with: docker compose -f docker/compose.yaml --profile five up --wait
# Access control is off, so the ports are published to this machine only. Set PARLEY_CLUSTER_SECRET to your own
# secret of at least 16 characters before anyone else can reach the network.

x-node: &node
  image: parley:${PARLEY_TAG:-latest}
  pull_policy: never
  restart: unless-stopped
  init: true
  stop_grace_period: 15s
  healthcheck:
    test: [CMD, parley-healthcheck, --await-quorum]
  networks: [parley]

x-environment: &environment
  PARLEY_CLUSTER_ID: compose
  PARLEY_CLUSTER_SECRET: ${PARLEY_CLUSTER_SECRET:-a-secret-for-trying-out-only}
  PARLEY_CLUSTER_VOTERS: 5 # every node is a voter, in a cluster of three or five
  PARLEY_HTTP_ALLOW_PLAINTEXT: "true" # the network is private to these containers
  # The nodes refuse other names than these and their own, so that no web page can reach them by DNS rebinding.
  PARLEY_HTTP_HOSTS: ${PARLEY_HTTP_HOSTS:-localhost}
  PARLEY_JAVA_OPTIONS: ${PARLEY_JAVA_OPTIONS:-}
  # When its node fails, the chat page calls another one at the address in the label browser-url.
  PARLEY_CORS_ORIGINS: >-
    http://127.0.0.1:${PARLEY_PORT_1:-7071}, http://localhost:${PARLEY_PORT_1:-7071},
    http://127.0.0.1:${PARLEY_PORT_2:-7072}, http://localhost:${PARLEY_PORT_2:-7072},
    http://127.0.0.1:${PARLEY_PORT_3:-7073}, http://localhost:${PARLEY_PORT_3:-7073},
    http://127.0.0.1:${PARLEY_PORT_4:-7074}, http://localhost:${PARLEY_PORT_4:-7074},
    http://127.0.0.1:${PARLEY_PORT_5:-7075}, http://localhost:${PARLEY_PORT_5:-7075}

x-founder: &founder
  <<: *environment
  PARLEY_ZOOKEEPER_EMBEDDED_PEERS: 1=n1:2888:3888:2181/7070,2=n2:2888:3888:2181/7070,3=n3:2888:3888:2181/7070

x-joiner: &joiner
  <<: *environment
  PARLEY_ZOOKEEPER_CONNECT: n1:2181,n2:2181,n3:2181
  PARLEY_CLUSTER_MAY_BEGIN: "false"

services:
  n1:
    <<: *node
    # Only one service builds the image that all of them use, because Compose would run a build for each.
    build:
      context: ..
      dockerfile: docker/Dockerfile
      target: node
      args: # These repeat the defaults of the Dockerfile, because docker-compose 1.29 passes an unset variable as empty.
        TEMURIN_IMAGE: ${TEMURIN_IMAGE:-eclipse-temurin:25-jdk-noble}
        DEBIAN_IMAGE: ${DEBIAN_IMAGE:-debian:bookworm-slim}
        TRAINING_LOAD: ${TRAINING_LOAD:-30s}
    hostname: n1
    environment:
      <<: *founder
      PARLEY_NODE_ID: n1
      PARLEY_ZOOKEEPER_EMBEDDED_SERVER_ID: 1
      PARLEY_HTTP_ADVERTISE_URL: http://n1:7070
      PARLEY_NODE_LABELS: browser-url=http://127.0.0.1:${PARLEY_PORT_1:-7071}
    ports: ["127.0.0.1:${PARLEY_PORT_1:-7071}:7070"]
    volumes: [n1:/var/lib/parley]

  n2:
    <<: *node
    hostname: n2
    environment:
      <<: *founder
      PARLEY_NODE_ID: n2
      PARLEY_ZOOKEEPER_EMBEDDED_SERVER_ID: 2
      PARLEY_HTTP_ADVERTISE_URL: http://n2:7070
      PARLEY_NODE_LABELS: browser-url=http://127.0.0.1:${PARLEY_PORT_2:-7072}
    ports: ["127.0.0.1:${PARLEY_PORT_2:-7072}:7070"]
    volumes: [n2:/var/lib/parley]

  n3:
    <<: *node
    hostname: n3
    environment:
      <<: *founder
      PARLEY_NODE_ID: n3
      PARLEY_ZOOKEEPER_EMBEDDED_SERVER_ID: 3
      PARLEY_HTTP_ADVERTISE_URL: http://n3:7070
      PARLEY_NODE_LABELS: browser-url=http://127.0.0.1:${PARLEY_PORT_3:-7073}
    ports: ["127.0.0.1:${PARLEY_PORT_3:-7073}:7070"]
    volumes: [n3:/var/lib/parley]

  n4:
    <<: *node
    profiles: [five]
    hostname: n4
    environment:
      <<: *joiner
      PARLEY_NODE_ID: n4
      PARLEY_HTTP_ADVERTISE_URL: http://n4:7070
      PARLEY_NODE_LABELS: browser-url=http://127.0.0.1:${PARLEY_PORT_4:-7074}
    ports: ["127.0.0.1:${PARLEY_PORT_4:-7074}:7070"]
    volumes: [n4:/var/lib/parley]

  n5:
    <<: *node
    profiles: [five]
    hostname: n5
    environment:
      <<: *joiner
      PARLEY_NODE_ID: n5
      PARLEY_HTTP_ADVERTISE_URL: http://n5:7070
      PARLEY_NODE_LABELS: browser-url=http://127.0.0.1:${PARLEY_PORT_5:-7075}
    ports: ["127.0.0.1:${PARLEY_PORT_5:-7075}:7070"]
    volumes: [n5:/var/lib/parley]

networks:
  parley: {}

volumes:
  n1: {}
  n2: {}
  n3: {}
  n4: {}
  n5: {}
