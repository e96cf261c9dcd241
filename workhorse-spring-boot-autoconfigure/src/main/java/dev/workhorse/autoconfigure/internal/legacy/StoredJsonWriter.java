package dev.workhorse.autoconfigure.internal.legacy;

import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

import dev.workhorse.autoconfigure.internal.properties.WorkhorseProperties.Mapper;
import dev.workhorse.internal.setup.SetupWarning;
import dev.workhorse.internal.setup.SetupWarnings;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSummary;
import dev.workhorse.operations.Jobs;
import dev.workhorse.payload.PayloadCodec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;

/**
 * Chooses the mapper that writes if an application prefers Jackson 2 and has not set
 * {@code workhorse.payload.mapper}. Earlier releases wrote with Jackson 3 there, and with
 * Jackson 2 on Spring Boot 3.5. Their nodes, event filters and handlers of maps
 * understand only one form, so the stored jobs decide. If the mappers name properties
 * differently, only names count, since a caller can put any value into a map.
 */
public final class StoredJsonWriter implements SmartLifecycle {

	private static final Logger logger = LoggerFactory.getLogger(PayloadCodec.class);

	private static final String WRITING_WITH_JACKSON_3 = "Writing JSON with Jackson 3, although your application prefers "
			+ "Jackson 2. In a new application, or beside nodes on Spring Boot 3.5, set "
			+ "workhorse.payload.mapper=jackson2. If Workhorse already runs on Spring Boot 4, set it to jackson3";

	private static final int MAX_JOBS = 1_000;

	/** Null if there is nothing to choose. */
	private final @Nullable TwoMappersCodec codec;

	private final ObjectProvider<Jobs> jobs;

	private final Supplier<Map<String, Type>> payloadTypes;

	private volatile boolean running;

	public StoredJsonWriter(@Nullable TwoMappersCodec codec, ObjectProvider<Jobs> jobs,
			Supplier<Map<String, Type>> payloadTypes) {
		this.codec = codec;
		this.jobs = jobs;
		this.payloadTypes = payloadTypes;
	}

	@Override
	public void start() {
		this.running = true;
		if (this.codec != null) {
			choose(this.codec);
		}
	}

	private void choose(TwoMappersCodec codec) {
		Map<String, Type> payloads = this.payloadTypes.get();
		boolean namesDiffer = codec.disagreeOn(NamingSample.class)
				|| payloads.values().stream().anyMatch(codec::disagreeOn);
		Evidence stored = examineLatestJobs(codec, payloads, namesDiffer);
		if (stored.writer() == Mapper.JACKSON2) {
			codec.writeWith(Mapper.JACKSON2);
			SetupWarnings.shared()
				.report(SetupWarning.PAYLOAD_MAPPER,
						"Writing JSON with Jackson 2, because it wrote the latest jobs. Set "
								+ "workhorse.payload.mapper=jackson2, or a node that starts without such jobs will use Jackson 3");
		}
		else if (stored.writer() == null && (namesDiffer || stored.hasUnhandledType())) {
			SetupWarnings.shared().report(SetupWarning.PAYLOAD_MAPPER, WRITING_WITH_JACKSON_3);
		}
		else {
			logger.info(WRITING_WITH_JACKSON_3);
		}
	}

	/**
	 * Examine the latest job of each type, until one shows its mapper.
	 */
	private Evidence examineLatestJobs(TwoMappersCodec codec, Map<String, Type> payloads, boolean namesDiffer) {
		Set<String> examined = new HashSet<>();
		boolean hasUnhandledType = false;
		try {
			Jobs store = this.jobs.getObject();
			for (JobSummary job : store.list(JobFilter.all(), null, MAX_JOBS).items()) {
				Type type = payloads.get(job.type());
				if (type == null) {
					hasUnhandledType = true;
				}
				else if (examined.add(job.type())) {
					String json = store.find(job.id()).map(JobDetails::payload).orElse("null");
					Mapper writer = codec.writerOf(json, type, namesDiffer);
					if (writer != null) {
						return new Evidence(writer, hasUnhandledType);
					}
				}
			}
		}
		catch (RuntimeException ex) {
			// the schema may not exist yet, or the store may depend on a tenant
			logger.debug("Could not read the latest jobs", ex);
		}
		return new Evidence(null, hasUnhandledType);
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

	/**
	 * What the latest jobs show.
	 *
	 * @param writer the mapper that wrote them
	 * @param hasUnhandledType whether one has a type that only other nodes can judge
	 */
	private record Evidence(@Nullable Mapper writer, boolean hasUnhandledType) {
	}

	/**
	 * Shows the naming strategy of a mapper, whichever handlers this node has.
	 *
	 * @param twoWords a name that the strategies spell differently
	 */
	record NamingSample(String twoWords) {
	}

}
