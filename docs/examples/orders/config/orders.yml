db:
  pool: 10
