# All of Parley's images. The context is the root of the checkout: docker build -f docker/Dockerfile -t parley .
# This file must also work without BuildKit. That builder runs every stage above the target, so the node comes before the other images.
# No argument begins with PARLEY_, because a node refuses unknown variables with that prefix.
ARG TEMURIN_IMAGE=eclipse-temurin:25-jdk-noble
ARG DEBIAN_IMAGE=debian:bookworm-slim

# The Java runtimes come first, because they do not depend on the sources.
FROM ${TEMURIN_IMAGE} AS runtime
LABEL dev.parley.image=build
WORKDIR /src
COPY docker/runtime docker/
RUN docker/runtime target/program/runtime && docker/runtime --client target/client/runtime

# Compiles the jar, unless docker/build has put one into the context. Maven needs no program but the JDK and tar to install itself.
FROM runtime AS build
COPY . .
ARG SOURCE_COMMIT=unknown
RUN [ -f http/target/parley.jar ] || { ./mvnw -B -Dmaven.test.skip -pl http/cli -am package && rm -rf ~/.m2; }

# Trains the JVM's start-up cache. The images run as another user, who must be able to read the scripts whatever the checkout's umask was.
FROM build AS program
ARG TRAINING_LOAD=30s
RUN chmod -R go=rX parley http/target/parley.jar docker/bin \
 && docker/client http/target/parley.jar \
 && docker/program http/target/parley.jar "$TRAINING_LOAD"

FROM ${DEBIAN_IMAGE} AS node
LABEL dev.parley.image=node

RUN groupadd --system --gid 7070 parley \
 && useradd --system --uid 7070 --gid parley --no-create-home --home-dir /var/lib/parley --shell /usr/sbin/nologin parley \
 && install -d -o parley -g parley -m 0750 /var/lib/parley \
 && mkdir -p /opt/parley/plugins \
 && ln -s parley/runtime /opt/java \
 && ln -s lib/parley.jar /opt/parley/parley.jar

COPY --from=program /src/target/program/runtime/ /opt/parley/runtime/
# In one layer, because the JVM's cache is for a jar of the same time.
COPY --from=program /src/target/program/lib/ /opt/parley/lib/
COPY --from=program /src/target/program/parley /opt/parley/
COPY --from=program /src/docker/bin/ /opt/parley/bin/

ENV PATH=/opt/parley/bin:/opt/java/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin \
    LANG=C.UTF-8 \
    PARLEY_DATA_DIRECTORY=/var/lib/parley \
    PARLEY_HTTP_ADDRESS=0.0.0.0 \
    PARLEY_HTTP_PORT=7070 \
    PARLEY_HTTP_STOP_DELAY=3s \
    PARLEY_LOGGING_FILE=-

USER parley
WORKDIR /var/lib/parley
VOLUME /var/lib/parley
EXPOSE 7070
STOPSIGNAL SIGTERM

# Healthy means that the node serves what it can without a quorum: restarting it would not bring the others back.
HEALTHCHECK --interval=5s --timeout=3s --start-period=120s --retries=3 CMD ["parley-healthcheck"]

ENTRYPOINT ["parley"]
CMD ["node"]

# The ZooKeeper in Parley's jar as a server of its own, for docker/compose.external.yaml.
FROM node AS zookeeper
USER root
RUN install -d -o parley -g parley -m 0750 /var/lib/zookeeper
USER parley
WORKDIR /var/lib/zookeeper
VOLUME /var/lib/zookeeper
EXPOSE 2181 2888 3888
HEALTHCHECK --interval=5s --timeout=3s --start-period=120s --retries=3 CMD ["zookeeper-healthcheck"]
ENTRYPOINT ["zookeeper-server"]
CMD []

# The client package, to copy into another image or to run as a sidecar.
FROM ${DEBIAN_IMAGE} AS client
LABEL dev.parley.image=client
ENV LANG=C.UTF-8
COPY --from=program /src/target/client/runtime/ /opt/parley/runtime/
COPY --from=program /src/target/client/lib/ /opt/parley/lib/
COPY --from=program /src/target/client/parley /opt/parley/
RUN ln -s /opt/parley/parley /usr/local/bin/parley
USER 7070:7070
ENTRYPOINT ["parley"]
CMD ["--help"]

# A node with the programs that the consistency suite's faults need.
FROM node AS test
USER root
RUN apt-get update -qq \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends iptables iproute2 procps libfaketime \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt/*.bin /var/cache/apt/archives/*.deb /var/log/*.log
USER parley

# The default target.
FROM node
