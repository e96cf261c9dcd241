package dev.workhorse.internal.worker.dispatch;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A thread that cannot be created costs neither a slot nor an attempt.
 */
@Tag(Kind.EXHAUSTIVE)
class FailingThreadFactoryIntegrationTests {

	private static final int SLOTS = 3;

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private final AtomicInteger calls = new AtomicInteger();

	// From Java 21 on, an executor starts a thread without calling its start method.
	static Stream<Failure> failures() {
		return Stream.of(Failure.values())
			.filter((failure) -> failure != Failure.DOES_NOT_START || Runtime.version().feature() < 21);
	}

	@ParameterizedTest
	@MethodSource("failures")
	void allSlotsWorkOnceTheFactoryHasRecovered(Failure failure) {
		assertJobsRun(SLOTS,
				(task) -> (this.calls.incrementAndGet() <= SLOTS) ? failure.newThread() : new Thread(task));
	}

	@ParameterizedTest
	@MethodSource("failures")
	void jobsRunOnTheThreadsThatExist(Failure failure) {
		assertJobsRun(1, (task) -> (this.calls.incrementAndGet() > 1) ? failure.newThread() : new Thread(task));
	}

	private void assertJobsRun(int atOnce, ThreadFactory threads) {
		String type = database.unique("meet");
		CyclicBarrier meeting = new CyclicBarrier(atOnce);
		List<UUID> jobs = IntStream.range(0, SLOTS).mapToObj((i) -> database.queue().enqueue(type, i)).toList();

		this.nodes.start((builder) -> builder.workOn("default", SLOTS)
			.handlerThreads(threads)
			.handler(HandlerDefinition.of(type, Integer.class, (payload, job) -> meeting.await())));

		jobs.forEach((job) -> assertThat(this.nodes.await(job, JobState.SUCCEEDED).attempt()).isOne());
	}

	enum Failure {

		THROWS, RETURNS_NULL, DOES_NOT_START;

		Thread newThread() {
			return switch (this) {
				case THROWS -> throw new IllegalStateException("No threads are left");
				case RETURNS_NULL -> null;
				case DOES_NOT_START -> new Thread() {

					@Override
					public synchronized void start() {
						throw new OutOfMemoryError("unable to create native thread");
					}

				};
			};
		}

	}

}
