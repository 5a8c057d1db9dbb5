errors:
  404: missing
  1.5: a fraction
switch:
  on: a boolean
---
spring.config.activate.on-profile: prod
timeouts.connect: 9s
