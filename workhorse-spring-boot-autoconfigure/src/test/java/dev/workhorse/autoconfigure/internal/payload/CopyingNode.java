package dev.workhorse.autoconfigure.internal.payload;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.internal.handler.SignalPayloadValidator;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.operations.reports.StarterWiring;
import dev.workhorse.internal.operations.start.StartRequest;
import dev.workhorse.internal.operations.start.StartResult;
import dev.workhorse.operations.Audit;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.TestDatabase;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node with a handler for each of the {@link SamplePayloads}, which runs jobs on
 * demand.
 */
final class CopyingNode implements AutoCloseable {

	private final TestDatabase database = TestJobStore.migratedDatabase();

	private final Map<UUID, Object> received = new HashMap<>();

	private final Workhorse workhorse;

	CopyingNode(PayloadCodec codec) {
		WorkhorseBuilder builder = Workhorse.builder(this.database.dataSource()).manual().codec(codec);
		StarterWiring.of(builder).answerValidator(new SignalPayloadValidator(new DefaultListableBeanFactory()));
		SamplePayloads.ALL
			.forEach((sample) -> builder.handler(HandlerDefinition.of(sample.name(), sample.type(), this::receive)));
		builder.handler(HandlerDefinition.of("keyed", SamplePayloads.KeyedLogin.class, this::receive));
		builder.handler(HandlerDefinition.of("traced", SamplePayloads.Traced.class, this::receive));
		builder.handler(HandlerDefinition.of("sealed", SamplePayloads.Sealed.class, this::receive));
		builder.handler(HandlerDefinition.of("columns", ChangedMembersTests.Columns.class, this::receive));
		this.workhorse = builder.build();
		this.workhorse.start();
	}

	private Object receive(Object payload, JobContext job) {
		this.received.put(job.jobId(), payload);
		return null;
	}

	UUID enqueue(String type, Object payload) {
		return this.workhorse.queue().enqueue(type, payload);
	}

	/**
	 * Store a job as an earlier release did, without reading its payload back.
	 */
	UUID enqueueJson(String type, String json) {
		UUID job = enqueue(type, null);
		new JdbcTemplate(this.database.dataSource())
			.update("update workhorse.job set payload = cast(? as jsonb) where id = ?", json, job);
		return job;
	}

	String stored(UUID job) {
		return String.valueOf(this.workhorse.jobs().find(job).orElseThrow().payload());
	}

	UUID copy(String type, UUID original, String json) {
		StartResult result = tryToCopy(type, original, json);
		assertThat(result.outcome()).isEqualTo(StartResult.Outcome.CREATED);
		return result.jobId();
	}

	StartResult tryToCopy(String type, UUID original, String json) {
		return Internals.of(this.workhorse)
			.jobStarts()
			.start(new StartRequest(UUID.randomUUID().toString(), type, json, original, false, null,
					new Audit("ada", "ticket 4711")), stored(original));
	}

	/**
	 * Run a job, and return the payload that its handler got.
	 */
	Object run(UUID job) {
		this.workhorse.run(job);
		assertThat(this.received).as(() -> "the handler reads " + stored(job)).containsKey(job);
		return this.received.remove(job);
	}

	@Override
	public void close() {
		this.workhorse.stop(Duration.ZERO);
		this.database.close();
	}

}
