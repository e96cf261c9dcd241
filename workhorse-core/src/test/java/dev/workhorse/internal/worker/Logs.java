package dev.workhorse.internal.worker;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import org.slf4j.LoggerFactory;

/**
 * Captures the log messages from its creation until it is closed.
 */
public final class Logs implements AutoCloseable {

	private final Logger logger = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);

	private final List<ILoggingEvent> events = new CopyOnWriteArrayList<>();

	private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {

		@Override
		protected void append(ILoggingEvent event) {
			event.prepareForDeferredProcessing();
			Logs.this.events.add(event);
		}

	};

	public Logs() {
		this.appender.setContext(this.logger.getLoggerContext());
		this.appender.start();
		this.logger.addAppender(this.appender);
	}

	public List<String> containing(String text) {
		return this.events.stream()
			.map((event) -> event.getLevel() + " " + event.getFormattedMessage())
			.filter((line) -> line.contains(text))
			.toList();
	}

	/**
	 * The MDC of each message that contains a text.
	 */
	public List<Map<String, String>> contexts(String text) {
		return this.events.stream()
			.filter((event) -> event.getFormattedMessage().contains(text))
			.map(ILoggingEvent::getMDCPropertyMap)
			.toList();
	}

	public List<String> warnings() {
		return this.events.stream()
			.filter((event) -> event.getLevel().isGreaterOrEqual(Level.WARN))
			.map(ILoggingEvent::getFormattedMessage)
			.toList();
	}

	/**
	 * The messages that were logged with a stack trace, or in several lines.
	 */
	public List<String> traces() {
		return this.events.stream()
			.filter((event) -> event.getThrowableProxy() != null || event.getFormattedMessage().contains("\n"))
			.map((event) -> event.getLoggerName() + ": " + event.getFormattedMessage())
			.toList();
	}

	/**
	 * The exceptions that were logged, as a log file shows them.
	 */
	public List<String> printedErrors() {
		return this.events.stream()
			.map(ILoggingEvent::getThrowableProxy)
			.filter(Objects::nonNull)
			.map(ThrowableProxyUtil::asString)
			.toList();
	}

	@Override
	public void close() {
		this.logger.detachAppender(this.appender);
		this.appender.stop();
	}

}
