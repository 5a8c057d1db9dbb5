db:
  pool: 20
