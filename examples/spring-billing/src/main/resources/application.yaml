baton:
  # Also set baton.endpoints, or baton.local=true to run without coordinators.
  group: billing

billing:
  interval: 10s
  queue: payments

spring:
  application.name: billing
  # Longer than the job, so that a shutdown lets it finish.
  lifecycle.timeout-per-shutdown-phase: 2m
  jpa:
    hibernate.ddl-auto: validate
    open-in-view: false

management:
  endpoints.web.exposure.include: health, baton
  health:
    jms.enabled: false
    rabbit.enabled: false
---
spring.config.activate.on-profile: kafka | rabbitmq | jms
# Only the active instance consumes messages.
baton.while-active.listeners: "*"
---
spring.config.activate.on-profile: kafka
spring.kafka.consumer:
  group-id: billing
  auto-offset-reset: earliest
  # After a crash or a freeze, Kafka reassigns the partitions only after this timeout (45 s by default).
  properties.session.timeout.ms: 10000
