# Three ZooKeeper servers and three nodes that use them.
#   docker compose -f docker/compose.external.yaml up --build --wait
#   curl -X PUT 127.0.0.1:7071/v1/kv/greeting -d hello
#   curl        127.0.0.1:7072/v1/kv/greeting
# Access control is off, so the ports are published to this machine only. Set PARLEY_CLUSTER_SECRET to your own
# secret of at least 16 characters before anyone else can reach the network.

# Only one service builds each image, because Compose would run a build for every service.
x-build: &build
  context: ..
  dockerfile: docker/Dockerfile
  args: # These repeat the defaults of the Dockerfile, because docker-compose 1.29 passes an unset variable as empty.
    TEMURIN_IMAGE: ${TEMURIN_IMAGE:-eclipse-temurin:25-jdk-noble}
    DEBIAN_IMAGE: ${DEBIAN_IMAGE:-debian:bookworm-slim}
    TRAINING_LOAD: ${TRAINING_LOAD:-30s}

x-zookeeper: &zookeeper
  image: parley-zookeeper:${PARLEY_TAG:-latest}
  pull_policy: never
  restart: unless-stopped
  init: true
  networks: [parley]

x-node: &node
  image: parley:${PARLEY_TAG:-latest}
  pull_policy: never
  restart: unless-stopped
  init: true
  stop_grace_period: 15s
  healthcheck:
    test: [CMD, parley-healthcheck, --await-quorum]
  networks: [parley]
  depends_on:
    zk1: {condition: service_healthy}
    zk2: {condition: service_healthy}
    zk3: {condition: service_healthy}

x-zookeeper-environment: &zookeeper-environment
  ZOOKEEPER_SERVERS: 1=zk1:2888:3888 2=zk2:2888:3888 3=zk3:2888:3888
  ZOOKEEPER_JAVA_OPTIONS: -Xmx256m

x-environment: &environment
  PARLEY_CLUSTER_ID: compose-external
  PARLEY_CLUSTER_SECRET: ${PARLEY_CLUSTER_SECRET:-a-secret-for-trying-out-only}
  PARLEY_ZOOKEEPER_CONNECT: zk1:2181,zk2:2181,zk3:2181/parley
  PARLEY_HTTP_ALLOW_PLAINTEXT: "true" # the network is private to these containers
  # The nodes refuse other names than these and their own, so that no web page can reach them by DNS rebinding.
  PARLEY_HTTP_HOSTS: ${PARLEY_HTTP_HOSTS:-localhost}
  PARLEY_JAVA_OPTIONS: ${PARLEY_JAVA_OPTIONS:-}
  # When its node fails, the chat page calls another one at the address in the label browser-url.
  PARLEY_CORS_ORIGINS: >-
    http://127.0.0.1:${PARLEY_PORT_1:-7071}, http://localhost:${PARLEY_PORT_1:-7071},
    http://127.0.0.1:${PARLEY_PORT_2:-7072}, http://localhost:${PARLEY_PORT_2:-7072},
    http://127.0.0.1:${PARLEY_PORT_3:-7073}, http://localhost:${PARLEY_PORT_3:-7073}

services:
  zk1:
    <<: *zookeeper
    build:
      <<: *build
      target: zookeeper
    hostname: zk1
    environment:
      <<: *zookeeper-environment
      ZOOKEEPER_SERVER_ID: 1
    volumes: [zk1:/var/lib/zookeeper]

  zk2:
    <<: *zookeeper
    hostname: zk2
    environment:
      <<: *zookeeper-environment
      ZOOKEEPER_SERVER_ID: 2
    volumes: [zk2:/var/lib/zookeeper]

  zk3:
    <<: *zookeeper
    hostname: zk3
    environment:
      <<: *zookeeper-environment
      ZOOKEEPER_SERVER_ID: 3
    volumes: [zk3:/var/lib/zookeeper]

  n1:
    <<: *node
    build:
      <<: *build
      target: node
    hostname: n1
    environment:
      <<: *environment
      PARLEY_NODE_ID: n1
      PARLEY_HTTP_ADVERTISE_URL: http://n1:7070
      PARLEY_NODE_LABELS: browser-url=http://127.0.0.1:${PARLEY_PORT_1:-7071}
    ports: ["127.0.0.1:${PARLEY_PORT_1:-7071}:7070"]
    volumes: [n1:/var/lib/parley]

  n2:
    <<: *node
    hostname: n2
    environment:
      <<: *environment
      PARLEY_NODE_ID: n2
      PARLEY_HTTP_ADVERTISE_URL: http://n2:7070
      PARLEY_NODE_LABELS: browser-url=http://127.0.0.1:${PARLEY_PORT_2:-7072}
    ports: ["127.0.0.1:${PARLEY_PORT_2:-7072}:7070"]
    volumes: [n2:/var/lib/parley]

  n3:
    <<: *node
    hostname: n3
    environment:
      <<: *environment
      PARLEY_NODE_ID: n3
      PARLEY_HTTP_ADVERTISE_URL: http://n3:7070
      PARLEY_NODE_LABELS: browser-url=http://127.0.0.1:${PARLEY_PORT_3:-7073}
    ports: ["127.0.0.1:${PARLEY_PORT_3:-7073}:7070"]
    volumes: [n3:/var/lib/parley]

networks:
  parley: {}

volumes:
  zk1: {}
  zk2: {}
  zk3: {}
  n1: {}
  n2: {}
  n3: {}
