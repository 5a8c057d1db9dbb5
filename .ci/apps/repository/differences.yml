errors:
  404: missing
---
spring.config.activate.on-profile: prod
timeouts.connect: 9s
