package dev.workhorse.autoconfigure.internal.payload;

import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.Map;

import dev.workhorse.autoconfigure.internal.handler.JobHandlerBeans;
import dev.workhorse.autoconfigure.internal.properties.WorkhorseProperties.Mapper;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSummary;
import dev.workhorse.operations.Jobs;
import dev.workhorse.payload.PayloadCodec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;

/**
 * Chooses the mapper that writes if an application prefers Jackson 2 and has not set
 * {@code workhorse.payload.mapper}. Earlier releases wrote with Jackson 3 there, and with
 * Jackson 2 on Spring Boot 3.5. Their nodes, event filters and handlers of maps
 * understand only one form, so the stored jobs decide.
 */
final class StoredJsonWriter implements SmartLifecycle {

	private static final Logger logger = LoggerFactory.getLogger(PayloadCodec.class);

	private static final int MAX_JOBS = 1_000;

	/** Null if there is nothing to choose. */
	private final @Nullable TwoMappersCodec codec;

	private final ObjectProvider<Jobs> jobs;

	private final ObjectProvider<JobHandlerBeans> handlers;

	private volatile boolean running;

	StoredJsonWriter(@Nullable TwoMappersCodec codec, ObjectProvider<Jobs> jobs,
			ObjectProvider<JobHandlerBeans> handlers) {
		this.codec = codec;
		this.jobs = jobs;
		this.handlers = handlers;
	}

	@Override
	public void start() {
		this.running = true;
		if (this.codec != null) {
			choose(this.codec);
		}
	}

	private void choose(TwoMappersCodec codec) {
		Map<String, Type> payloads = new HashMap<>();
		this.handlers
			.ifAvailable((beans) -> beans.get().forEach((each) -> payloads.put(each.type(), each.payloadType())));
		Mapper stored = findWriter(codec, payloads);
		if (stored == Mapper.JACKSON2) {
			codec.writeWith(stored);
			logger.warn("Writing JSON with Jackson 2, because it wrote the latest jobs. Set "
					+ "workhorse.payload.mapper=jackson2, or a node that starts without such jobs will use Jackson 3");
		}
		else {
			boolean matters = stored == null && payloads.values().stream().anyMatch(codec::disagreeOn);
			logger.atLevel((matters) ? Level.WARN : Level.INFO)
				.log("Writing JSON with Jackson 3, although your application prefers Jackson 2. In a new application, "
						+ "or beside nodes on Spring Boot 3.5, set workhorse.payload.mapper=jackson2. "
						+ "If Workhorse already runs on Spring Boot 4, set it to jackson3");
		}
	}

	/**
	 * Examine the latest job of each type, until one shows its mapper.
	 */
	private @Nullable Mapper findWriter(TwoMappersCodec codec, Map<String, Type> payloads) {
		Map<String, Type> unexamined = new HashMap<>(payloads);
		try {
			Jobs store = this.jobs.getObject();
			for (JobSummary job : store.list(JobFilter.all(), null, MAX_JOBS).items()) {
				Type type = unexamined.remove(job.type());
				Mapper writer = (type != null)
						? store.find(job.id()).map((found) -> codec.writerOf(found.payload(), type)).orElse(null)
						: null;
				if (writer != null) {
					return writer;
				}
			}
		}
		catch (RuntimeException ex) {
			// the schema may not exist yet, or the store may depend on a tenant
			logger.debug("Could not read the latest jobs", ex);
		}
		return null;
	}

	@Override
	public void stop() {
		this.running = false;
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	// before the web server, listeners and the worker
	@Override
	public int getPhase() {
		return Integer.MIN_VALUE;
	}

}
