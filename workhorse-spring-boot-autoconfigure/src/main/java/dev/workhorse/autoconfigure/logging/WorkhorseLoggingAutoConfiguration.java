package dev.workhorse.autoconfigure.logging;

import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.observation.WorkhorseInterceptor;
import dev.workhorse.runtime.Workhorse;
import org.slf4j.LoggerFactory;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.logging.LogLevel;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration for the log lines of failed attempts.
 */
@AutoConfiguration(after = WorkhorseAutoConfiguration.class)
@ConditionalOnBean(Workhorse.class)
@ConditionalOnProperty("workhorse.attempt-log.level")
@EnableConfigurationProperties(AttemptLogProperties.class)
public final class WorkhorseLoggingAutoConfiguration {

	WorkhorseLoggingAutoConfiguration() {
	}

	@Bean
	WorkhorseInterceptor workhorseAttemptLog(AttemptLogProperties properties) {
		if (properties.level() == LogLevel.OFF) {
			return new WorkhorseInterceptor() {
			};
		}
		if (!LoggerFactory.getILoggerFactory().getClass().getName().startsWith("ch.qos.logback.")) {
			throw new InvalidConfigurationPropertyValueException("workhorse.attempt-log.level", properties.level(),
					"Capturing log lines requires Logback. Remove the property, and call JobContext.log instead");
		}
		return AttemptLogAppender.create(properties.level());
	}

}
