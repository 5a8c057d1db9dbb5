# The orders service, started by "parley run".
FROM node:22-bookworm-slim

COPY --from=parley-client:latest /opt/parley /opt/parley
RUN ln -s /opt/parley/parley /usr/local/bin/parley \
 && install -d -o 1000 -g 1000 /var/cache/orders

COPY server.js /app/
USER 1000:1000
ENTRYPOINT ["parley", "run", "orders", "--cache", "/var/cache/orders", "--wait", "5m", "--ready", "http://127.0.0.1:8080"]
CMD ["--profile", "prod", "--", "node", "/app/server.js", "8080", "0.0.0.0"]
