<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %msg%n%ex{1}</pattern>
    </encoder>
  </appender>
  <logger name="dev.regente.election.spring" level="warn"/>
  <root level="${applications.log:-error}">
    <appender-ref ref="console"/>
  </root>
</configuration>
