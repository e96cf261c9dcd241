package dev.workhorse.internal.durable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import org.jspecify.annotations.Nullable;

/**
 * One job, which a test runs call by call, with the code that it has deployed last.
 */
final class SteppedJob implements AutoCloseable {

	static final Duration DAY = Duration.ofDays(1);

	static final Audit AUDIT = new Audit("ada", "test");

	/** The work that has run, in order. */
	final List<String> calls = new ArrayList<>();

	final String type;

	private final CoreDatabase database;

	private final Nodes nodes;

	private UnaryOperator<HandlerDefinition> definition = UnaryOperator.identity();

	private Workhorse node;

	private Code code;

	private UUID id;

	SteppedJob(CoreDatabase database) {
		this.database = database;
		this.nodes = new Nodes(database);
		this.type = database.unique("steps");
	}

	/** Set up the handler, before the first run. */
	void define(UnaryOperator<HandlerDefinition> definition) {
		this.definition = definition;
	}

	void deploy(Code code) {
		this.code = code;
	}

	void use(UUID id) {
		this.id = id;
	}

	UUID id() {
		if (this.id == null) {
			this.id = this.database.queue().enqueue(this.type, "x", EnqueueOptions.defaults());
		}
		return this.id;
	}

	Workhorse node() {
		if (this.node == null) {
			HandlerDefinition handler = HandlerDefinition.of(this.type, String.class, (payload, job) -> {
				if (job.jobId().equals(this.id)) {
					this.code.run(job);
				}
				return null;
			});
			this.node = this.nodes.start((builder) -> builder.manual().handler(this.definition.apply(handler)));
		}
		return this.node;
	}

	/** Let a day pass, and call the handler once. Returns the error of that call. */
	@Nullable Throwable run() {
		id();
		this.database.clock().advance(DAY);
		return runNow();
	}

	@Nullable Throwable runNow() {
		return node().run(id()).orElseThrow().error();
	}

	/** Take an effect that records its call. */
	void effect(JobContext job, String name) {
		job.effect(name, Boolean.class, () -> this.calls.add(name));
	}

	/** Take an effect whose first calls throw. */
	void effectThatFails(JobContext job, String name, int times) {
		job.effect(name, Boolean.class, () -> {
			this.calls.add(name);
			long call = this.calls.stream().filter(name::equals).count();
			if (call <= times) {
				throw new Refused(name + " " + call);
			}
			return true;
		});
	}

	/** Catch as a handler does. AssertJ would also catch an error, such as a wait. */
	static void tolerate(Runnable step) {
		try {
			step.run();
		}
		catch (RuntimeException ex) {
			// the handler goes on
		}
	}

	static void catchEverything(Runnable step) {
		try {
			step.run();
		}
		catch (Throwable ex) {
			// the handler goes on, although it must not
		}
	}

	void retry() {
		this.database.jobs().retry(id(), UUID.randomUUID().toString(), AUDIT);
	}

	JobDetails details() {
		return this.nodes.job(id());
	}

	JobState state() {
		return details().state();
	}

	@Override
	public void close() {
		this.nodes.close();
	}

	interface Code {

		void run(JobContext job) throws Exception;

	}

	static final class Refused extends RuntimeException {

		Refused(String message) {
			super(message);
		}

	}

}
