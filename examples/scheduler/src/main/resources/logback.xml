<?xml version="1.0" encoding="UTF-8"?>
<!-- Standard error: standard output is for the event lines. -->
<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{"yyyy-MM-dd'T'HH:mm:ss.SSSX", UTC} %-5level %logger{0}: %msg%n</pattern>
    </encoder>
  </appender>

  <logger name="io.baton" level="INFO" />
  <root level="WARN">
    <appender-ref ref="stderr" />
  </root>
</configuration>
