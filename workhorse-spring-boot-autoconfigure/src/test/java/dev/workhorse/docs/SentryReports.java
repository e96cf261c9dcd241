package dev.workhorse.docs;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import ch.qos.logback.classic.Logger;
import io.sentry.Hint;
import io.sentry.Sentry;
import io.sentry.SentryEnvelope;
import io.sentry.SentryEnvelopeItem;
import io.sentry.SentryEvent;
import io.sentry.SentryItemType;
import io.sentry.SentryOptions;
import io.sentry.logback.SentryAppender;
import io.sentry.transport.ITransport;
import io.sentry.transport.RateLimiter;
import org.slf4j.LoggerFactory;

import org.springframework.util.function.ThrowingFunction;

/**
 * Starts Sentry's SDK with its Logback integration, and keeps in memory what it would
 * send.
 */
final class SentryReports implements AutoCloseable {

	private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);

	private final SentryOptions options = new SentryOptions();

	private final SentryAppender appender = new SentryAppender();

	private final List<SentryEnvelopeItem> items = new CopyOnWriteArrayList<>();

	SentryReports() {
		this.options.setDsn("https://key@sentry.invalid/1");
		this.options.setTransportFactory((settings, request) -> new InMemoryTransport());
		this.options.setAttachServerName(false);
		this.options.setEnableUncaughtExceptionHandler(false);
		this.appender.setOptions(this.options);
		this.appender.setContext(this.root.getLoggerContext());
		this.appender.start();
		this.root.addAppender(this.appender);
	}

	/**
	 * Return the reports of interceptors and of failed jobs. Other loggers may belong to
	 * the cached applications of earlier tests.
	 */
	List<SentryEvent> list() {
		return this.items.stream()
			.filter((item) -> item.getHeader().getType() == SentryItemType.Event)
			.map(ThrowingFunction.of((SentryEnvelopeItem item) -> item.getEvent(this.options.getSerializer())))
			.filter((report) -> report.getLogger() == null || report.getLogger().equals("dev.workhorse.failures"))
			.toList();
	}

	@Override
	public void close() {
		this.root.detachAppender(this.appender);
		this.appender.stop();
		Sentry.close();
	}

	private final class InMemoryTransport implements ITransport {

		@Override
		public void send(SentryEnvelope envelope, Hint hint) {
			envelope.getItems().forEach(SentryReports.this.items::add);
		}

		@Override
		public void flush(long timeoutMillis) {
		}

		@Override
		public RateLimiter getRateLimiter() {
			return null;
		}

		@Override
		public void close(boolean isRestarting) {
		}

		@Override
		public void close() {
		}

	}

}
