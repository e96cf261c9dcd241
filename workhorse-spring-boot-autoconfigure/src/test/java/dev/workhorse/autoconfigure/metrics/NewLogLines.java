package dev.workhorse.autoconfigure.metrics;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import org.slf4j.LoggerFactory;

/**
 * Collects the lines that the test's thread and all later threads log. Older threads
 * belong to the cached applications of other tests.
 */
public final class NewLogLines extends AppenderBase<ILoggingEvent> implements AutoCloseable {

	private final Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);

	private final Set<Thread> olderThreads = new HashSet<>(Thread.getAllStackTraces().keySet());

	private final List<String> lines = new CopyOnWriteArrayList<>();

	public NewLogLines() {
		this.olderThreads.remove(Thread.currentThread());
		setContext(this.root.getLoggerContext());
		start();
		this.root.addAppender(this);
	}

	@Override
	protected void append(ILoggingEvent event) {
		if (!this.olderThreads.contains(Thread.currentThread())) {
			this.lines.add(event.getLevel() + " " + event.getFormattedMessage());
		}
	}

	public List<String> containing(String text) {
		return this.lines.stream().filter((line) -> line.contains(text)).toList();
	}

	@Override
	public void close() {
		this.root.detachAppender(this);
	}

}
