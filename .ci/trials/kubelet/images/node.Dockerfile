# Stands in for the sample's base image node:26-bookworm-slim, because CI pulls no images. The context is an installation of Node.js from
# conda-forge, since Debian's is too old.
FROM parley-base:bookworm
COPY lib/ /opt/node/lib/
COPY bin/node /opt/node/bin/
ENV PATH=/opt/node/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
