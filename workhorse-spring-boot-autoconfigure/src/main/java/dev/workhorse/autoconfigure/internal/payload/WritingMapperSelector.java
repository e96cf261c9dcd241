package dev.workhorse.autoconfigure.internal.payload;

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
 * Chooses at startup which Jackson version writes payloads, if an application prefers
 * Jackson 2 and has not set {@code workhorse.payload.mapper}. In such an application,
 * earlier releases wrote with Jackson 3 on Spring Boot 4, and with Jackson 2 on Spring
 * Boot 3.5. Event filters and handlers that take a map understand only one of the two
 * forms, so this class keeps the mapper that wrote the latest stored jobs. If the two
 * mappers name properties differently, that mapper is recognized by the stored property
 * names alone. The values prove nothing, because a caller can put any value into a map.
 */
public final class WritingMapperSelector implements SmartLifecycle {

	private static final Logger logger = LoggerFactory.getLogger(PayloadCodec.class);

	private static final String WRITING_WITH_JACKSON_3 = "Writing JSON with Jackson 3, although your application prefers "
			+ "Jackson 2. In a new application, or beside nodes on Spring Boot 3.5, set "
			+ "workhorse.payload.mapper=jackson2. If Workhorse already runs on Spring Boot 4, set it to jackson3";

	private static final int MAX_EXAMINED_JOBS = 1_000;

	/**
	 * The codec for which this class chooses whether Jackson 2 or Jackson 3 writes JSON,
	 * or {@code null} if the application does not need that choice.
	 */
	private final @Nullable TwoMappersCodec codec;

	private final ObjectProvider<Jobs> jobs;

	private final Supplier<Map<String, Type>> payloadTypes;

	private volatile boolean running;

	public WritingMapperSelector(@Nullable TwoMappersCodec codec, ObjectProvider<Jobs> jobs,
			Supplier<Map<String, Type>> payloadTypes) {
		this.codec = codec;
		this.jobs = jobs;
		this.payloadTypes = payloadTypes;
	}

	@Override
	public void start() {
		this.running = true;
		if (this.codec != null) {
			chooseWritingMapper(this.codec);
		}
	}

	private void chooseWritingMapper(TwoMappersCodec codec) {
		Map<String, Type> payloads = this.payloadTypes.get();
		boolean namesDiffer = codec.propertyNamesDiffer(NamingSample.class)
				|| payloads.values().stream().anyMatch(codec::propertyNamesDiffer);
		LatestJobsFindings stored = examineLatestJobs(codec, payloads, namesDiffer);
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
	 * Examine the latest job of each type, until a payload reveals which mapper wrote it.
	 */
	private LatestJobsFindings examineLatestJobs(TwoMappersCodec codec, Map<String, Type> payloads,
			boolean namesDiffer) {
		Set<String> examined = new HashSet<>();
		boolean hasUnhandledType = false;
		try {
			Jobs store = this.jobs.getObject();
			for (JobSummary job : store.list(JobFilter.all(), null, MAX_EXAMINED_JOBS).items()) {
				Type type = payloads.get(job.type());
				if (type == null) {
					hasUnhandledType = true;
				}
				else if (examined.add(job.type())) {
					String json = store.find(job.id()).map(JobDetails::payload).orElse("null");
					Mapper writer = codec.detectWritingMapper(json, type, namesDiffer);
					if (writer != null) {
						return new LatestJobsFindings(writer, hasUnhandledType);
					}
				}
			}
		}
		catch (RuntimeException ex) {
			// Failing to read the latest jobs is not an error: the schema may not exist
			// yet, or the job store may be usable only on a thread that has selected a
			// tenant.
			logger.debug("Could not read the latest jobs", ex);
		}
		return new LatestJobsFindings(null, hasUnhandledType);
	}

	@Override
	public void stop() {
		this.running = false;
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	// Starts in the first phase, before the web server, message listeners or the worker
	// can write JSON.
	@Override
	public int getPhase() {
		return Integer.MIN_VALUE;
	}

	/**
	 * The result of examining the latest jobs.
	 *
	 * @param writer the mapper that wrote them, or {@code null} if that is unknown
	 * @param hasUnhandledType whether one of the jobs has a type without a handler on
	 * this node, so that its payload could not be examined
	 */
	private record LatestJobsFindings(@Nullable Mapper writer, boolean hasUnhandledType) {
	}

	/**
	 * A sample class for comparing the naming strategies of the two mappers, even on a
	 * node without handlers.
	 *
	 * @param twoWords a name that the strategies spell differently
	 */
	record NamingSample(String twoWords) {
	}

}
