defaults: &defaults
  pool: 10
  retry: {attempts: 3, backoff: 250ms}
primary:
  <<: *defaults
  url: jdbc:postgresql://${DB_HOST:localhost}/orders
replica:
  <<: *defaults
  pool: 4
timeouts:
  read: 20s
logging:
  level:
    org: warn
    org.example: info
    org.example.web: debug
routes:
  - id: cart
    predicates: [Path=/cart/**, Method=GET]
    metadata: {weight: 2}
  - id: checkout
    filters:
      - name: Retry
        args: {statuses: [502, 503]}
matrix: [[1, 2], [], [3]]
cors:
  '[/**]':
    allowed-origins: '*'
  '[/api/v1.0/~user]':
    max-age: 60
paths:
  /health: open
  a~b: tilde
errors:
  '404': missing
---
# A later document wins, and replaces a list as a whole.
primary:
  pool: 12
matrix: [[9]]
---
spring.config.activate.on-profile: default
banner: no profile is active
---
spring.config.activate.on-profile: dev, eu
replica:
  pool: 1
routes:
  - id: everything
