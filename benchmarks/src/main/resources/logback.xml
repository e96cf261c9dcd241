<?xml version="1.0" encoding="UTF-8"?>
<configuration>
	<appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
		<encoder>
			<pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{30} - %msg%n</pattern>
		</encoder>
	</appender>
	<!-- It reports that it cannot stop a server which a workload has killed -->
	<logger name="io.zonky.test.db.postgres.embedded.EmbeddedPostgres" level="OFF"/>
	<root level="warn">
		<appender-ref ref="CONSOLE"/>
	</root>
</configuration>
