spring:
  application:
    name: shop
  config:
    import: 'configserver:'
  cloud:
    config:
      uri: ${PARLEY_URLS}
      token: ${PARLEY_TOKEN}
      headers:
        Parley-Client: ${PARLEY_CLIENT:}
management.endpoints.web.exposure.include: health,refresh
winner:
  of-base-and-own-base: own base file
