greeting: hello
db:
  pool: 10
  hosts: [localhost, spare-1, spare-2]
winner:
  of-base-and-own-base: base layer
  of-base-and-own-prod: base layer
---
spring.config.activate.on-profile: dev
db:
  pool: 2
