package dev.workhorse.autoconfigure.logging;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import dev.workhorse.handler.JobContext;
import dev.workhorse.observation.WorkhorseInterceptor;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.logging.LogLevel;
import org.springframework.util.StringUtils;

/**
 * Copies log events to {@link JobContext#log}. It finds the attempt through the MDC, so
 * it also covers other threads that a handler passes its MDC to.
 */
final class AttemptLogAppender extends UnsynchronizedAppenderBase<ILoggingEvent>
		implements WorkhorseInterceptor, DisposableBean {

	private static final DateTimeFormatter TIME_FORMAT = DateTimeFormatter.ofPattern("HH:mm:ss.SSSX")
		.withZone(ZoneOffset.UTC);

	private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);

	private final Map<String, JobContext> contextsByJobAndAttempt = new ConcurrentHashMap<>();

	private final Level threshold;

	private AttemptLogAppender(Level threshold) {
		this.threshold = threshold;
		setContext(this.root.getLoggerContext());
		setName("workhorse-attempts");
	}

	static WorkhorseInterceptor create(LogLevel level) {
		return new AttemptLogAppender(switch (level) {
			case TRACE -> Level.TRACE;
			case DEBUG -> Level.DEBUG;
			case INFO -> Level.INFO;
			case WARN -> Level.WARN;
			case ERROR, FATAL -> Level.ERROR;
			case OFF -> Level.OFF;
		});
	}

	@Override
	public <T> T aroundAttempt(JobContext job, Map<String, String> traceContext, Callable<T> proceed) throws Exception {
		// Check before each attempt that this appender is still attached, because Logback
		// drops all appenders when its configuration is reloaded.
		if (!this.root.isAttached(this)) {
			start();
			this.root.addAppender(this);
		}
		String key = job.jobId() + "/" + job.attempt();
		this.contextsByJobAndAttempt.put(key, job);
		try {
			return proceed.call();
		}
		finally {
			this.contextsByJobAndAttempt.remove(key, job);
		}
	}

	/**
	 * Capture no log lines for a batch handler, because a line cannot be attributed to
	 * one job of the batch. Without this override, Workhorse would warn that this
	 * interceptor is not applied to batches.
	 */
	@Override
	public <T> T aroundBatch(List<JobContext> jobs, List<Map<String, String>> traceContexts, Callable<T> proceed)
			throws Exception {
		return proceed.call();
	}

	@Override
	protected void append(ILoggingEvent event) {
		Map<String, String> mdc = event.getMDCPropertyMap();
		String jobId = mdc.get("workhorse.job");
		if (jobId != null && event.getLevel().isGreaterOrEqual(this.threshold)) {
			JobContext job = this.contextsByJobAndAttempt.get(jobId + "/" + mdc.get("workhorse.attempt"));
			if (job != null) {
				job.log(formatLine(event));
			}
		}
	}

	private static String formatLine(ILoggingEvent event) {
		String line = TIME_FORMAT.format(event.getInstant()) + " " + event.getLevel() + " "
				+ StringUtils.unqualify(event.getLoggerName()) + ": " + event.getFormattedMessage();
		IThrowableProxy error = event.getThrowableProxy();
		return (error != null) ? line + " (" + error.getClassName() + ": " + error.getMessage() + ")" : line;
	}

	@Override
	public void destroy() {
		this.root.detachAppender(this);
		stop();
	}

}
