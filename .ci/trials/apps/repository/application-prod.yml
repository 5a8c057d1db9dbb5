timeouts:
  connect: 1s
audit: on
