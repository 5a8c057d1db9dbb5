# Shared by all applications, including those of the other cases.
company: Example Ltd
timeouts:
  connect: 2s
  read: 30s
regions: [us-east, us-west, ap-south]
---
spring:
  config:
    activate:
      on-profile: eu
regions: [eu-central]
timeouts.read: 45s
