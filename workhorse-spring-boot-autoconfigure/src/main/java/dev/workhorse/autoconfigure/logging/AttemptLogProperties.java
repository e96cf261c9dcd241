package dev.workhorse.autoconfigure.logging;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.logging.LogLevel;

/**
 * Selects the log lines that are stored with a failed attempt.
 *
 * @param level Lowest level of the log lines to store with a failed attempt. They bypass
 * the masking of your appenders. Requires Logback
 */
@ConfigurationProperties("workhorse.attempt-log")
record AttemptLogProperties(@DefaultValue("off") LogLevel level) {

}
