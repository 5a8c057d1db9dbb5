primary:
  pool: 50
  url: jdbc:postgresql://db.example/orders
replica.retry.attempts: 5
logging.level.org.example.web: ~
