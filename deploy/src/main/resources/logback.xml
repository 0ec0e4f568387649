<configuration>
  <!-- %safe shows control and direction characters as escapes, so that a client's text cannot forge or hide a line. -->
  <conversionRule conversionWord="safe" class="io.grove.server.text.SafeLogText"/>

  <!-- The one logging configuration: a line per event, time first, and nothing a log collector has to guess. -->
  <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX, UTC} %-5level [%thread] %logger{1} %safe(%replace(%msg){'\R', ' '}){}%n%safe(%ex){}%nopex</pattern>
    </encoder>
  </appender>

  <!-- Why a member does not start, or ends: one line on standard error, for the operator or supervisor. -->
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <filter class="ch.qos.logback.classic.filter.ThresholdFilter">
      <level>ERROR</level>
    </filter>
    <encoder>
      <pattern>grove: %safe(%replace(%msg){'\R', ' '}){}%n%safe(%ex){}%nopex</pattern>
    </encoder>
  </appender>
  <appender name="below-error" class="ch.qos.logback.core.ConsoleAppender">
    <filter class="ch.qos.logback.classic.filter.LevelFilter">
      <level>ERROR</level>
      <onMatch>DENY</onMatch>
    </filter>
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX, UTC} %-5level [%thread] %logger{1} %safe(%replace(%msg){'\R', ' '}){}%n%safe(%ex){}%nopex</pattern>
    </encoder>
  </appender>

  <logger name="io.grove.server.ServerMain" additivity="false">
    <appender-ref ref="below-error"/>
    <appender-ref ref="stderr"/>
  </logger>
  <!-- Level DEBUG logs each refused request, with its client, operation and path. -->
  <logger name="io.grove.server.endpoint.RefusalLog" level="INFO"/>
  <logger name="org.apache.ratis" level="WARN"/>
  <!-- It logs a failed start with stack traces, and passes the failure on to Grove, which explains it in one line. -->
  <logger name="org.apache.ratis.util.LifeCycle" level="OFF"/>
  <root level="INFO">
    <appender-ref ref="stdout"/>
  </root>
</configuration>
