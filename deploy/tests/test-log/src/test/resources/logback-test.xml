<configuration>
  <!-- Maven sets the property. Processes that a test starts don't have it, and print their log at once. -->
  <appender name="stdout" class="io.grove.testlog.BufferedConsole">
    <buffered>${test.log.buffered:-false}</buffered>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{1} %msg%n%ex{10}</pattern>
    </encoder>
  </appender>

  <!-- ZooKeeper warns about its settings, and about each bad request and closed connection. -->
  <logger name="org.apache.zookeeper" level="OFF"/>
  <!-- Ratis warns about each stopped member, and clocks jump all the time in simulations. -->
  <logger name="org.apache.ratis" level="${test.log.ratis:-ERROR}"/>
  <logger name="io.grove.server.time" level="ERROR"/>
  <!-- The number of elections in a campaign, for runs with -Dtest.log.buffered=false. -->
  <logger name="io.grove.ratis.ElectionsTest" level="INFO"/>

  <root level="WARN">
    <appender-ref ref="stdout"/>
  </root>
</configuration>
