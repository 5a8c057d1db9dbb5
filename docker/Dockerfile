# One Parley node. docker/build fills the context with what docker/program made and with bin/; BASE is what docker/base-image made.
ARG BASE=parley-base:bookworm
FROM ${BASE}
LABEL dev.parley.image=node

RUN groupadd --system --gid 7070 parley \
 && useradd --system --uid 7070 --gid parley --no-create-home --home-dir /var/lib/parley --shell /usr/sbin/nologin parley \
 && install -d -o parley -g parley -m 0750 /var/lib/parley \
 && mkdir -p /opt/parley/plugins \
 && ln -s parley/runtime /opt/java \
 && ln -s lib/parley.jar /opt/parley/parley.jar

COPY runtime/ /opt/parley/runtime/
# In one layer, because the JVM's cache is for a jar of the same time.
COPY lib/ /opt/parley/lib/
COPY parley /opt/parley/
COPY bin/ /opt/parley/bin/

ENV PATH=/opt/parley/bin:/opt/java/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin \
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
