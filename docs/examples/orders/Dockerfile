# The orders service. Nothing in this image knows of Parley.
ARG BASE=node:26-bookworm-slim
FROM ${BASE}
COPY server.js /app/
USER 1000:1000
CMD ["node", "/app/server.js", "8080", "0.0.0.0"]
