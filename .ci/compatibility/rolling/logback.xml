<configuration>
	<appender name="console" class="ch.qos.logback.core.ConsoleAppender">
		<encoder>
			<pattern>%d{HH:mm:ss.SSS} %level %logger %message%n</pattern>
		</encoder>
	</appender>
	<!-- The program gives jobs a concurrency key in every queue, of which 0.5.0 warns. -->
	<logger name="dev.workhorse.internal.worker.claim.UnlimitedKeys" level="OFF"/>
	<root level="INFO">
		<appender-ref ref="console"/>
	</root>
</configuration>
