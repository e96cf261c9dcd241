package dev.workhorse.internal.operations.query;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.operations.AbstractRecoveryTests;
import dev.workhorse.operations.JobHold;
import dev.workhorse.operations.Jobs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

class BlockedReasonsIntegrationTests extends AbstractRecoveryTests {

	private static final Duration HOUR = Duration.ofHours(1);

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	BlockedReasonsIntegrationTests() {
		super(database);
	}

	@Test
	void retryPostponementAndDelayAreToldApart() {
		handle("busy", (payload, job) -> {
			throw RetryLaterException.withoutAttempt("Busy", HOUR);
		});
		handle(HandlerDefinition.of("flaky", String.class, (payload, job) -> {
			throw new RetryLaterException("Down", HOUR);
		}).maxAttempts(3));
		UUID postponed = enqueueAndRun("busy");
		UUID retrying = this.node.queue().enqueue("flaky", "x", EnqueueOptions.defaults().maxAttempts(3));
		UUID delayed = this.node.queue().enqueue("work", "x", EnqueueOptions.defaults().delay(HOUR));
		runDue();
		assertThat(holds(postponed)).extracting(JobHold::kind, JobHold::count, JobHold::until)
			.containsExactly(tuple("postponed", 1L, job(postponed).runAt()));
		assertThat(holds(retrying)).extracting(JobHold::kind, JobHold::count, JobHold::until)
			.containsExactly(tuple("retry", 1L, job(retrying).runAt()));
		assertThat(holds(delayed)).isEmpty();
	}

	@Test
	void prerequisitesAreCountedAndALiveOneIsNamed() {
		UUID done = enqueueAndRun("work");
		UUID later = this.node.queue().enqueue("work", "x", EnqueueOptions.defaults().delay(HOUR));
		UUID dependent = this.node.queue().enqueue("work", "x", EnqueueOptions.defaults().after(done, later));
		assertThat(holds(dependent))
			.extracting(JobHold::count, JobHold::total, JobHold::jobId, JobHold::name, JobHold::isGroup,
					JobHold::isCapped)
			.containsExactly(tuple(1L, 2L, later, "work", false, false));
	}

	@Test
	void nodeWithoutTheHandlerSeesThatJobsWaitForTheBatchLinger() {
		Workhorse worker = database.builder()
			.workOn("mail", 1)
			.handler(HandlerDefinition.ofBatch("digest", String.class, 3, (items) -> {
			}).linger(Duration.ofSeconds(30)))
			.build();
		worker.start();
		try {
			UUID first = this.node.queue().enqueue("digest", "a", EnqueueOptions.defaults().queue("mail"));
			this.node.queue().enqueue("digest", "b", EnqueueOptions.defaults().queue("mail"));
			Polling.await("the node to announce itself")
				.untilAsserted(() -> assertThat(holds(first))
					.extracting(JobHold::kind, JobHold::count, JobHold::limit, JobHold::until)
					.containsExactly(tuple("batch", 2L, 3, job(first).createdAt().plusSeconds(30))));
			this.jobs.pause("mail", ADA);
			this.node.queue().enqueue("digest", "c", EnqueueOptions.defaults().queue("mail"));
			assertThat(holds(first)).extracting(JobHold::kind).containsExactly("paused");
		}
		finally {
			worker.stop(Duration.ofSeconds(10));
			this.jobs.resume("mail");
		}
	}

	@Test
	void manyJobsInManyQueuesTakeAsManyStatementsAsOne() {
		List<UUID> ids = IntStream.range(0, 30)
			.mapToObj((job) -> this.node.queue().enqueue("work", "x", EnqueueOptions.defaults().queue("q" + job % 5)))
			.toList();
		StatementCounter counter = StatementCounter.on(database.dataSource());
		Jobs counted = Workhorse.builder(counter.dataSource()).build().jobs();
		counted.holds(ids);
		counter.reset();
		counted.holds(ids.subList(0, 1));
		int forOne = counter.statements();
		counter.reset();
		Map<UUID, List<JobHold>> all = counted.holds(ids);
		assertThat(counter.statements()).isEqualTo(forOne);
		assertThat(ids).allSatisfy((id) -> assertThat(all.get(id)).extracting(JobHold::kind, JobHold::queue)
			.containsExactly(tuple("unhandled", job(id).queue())));
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> counted.holds(Collections.nCopies(1_001, ids.get(0))))
			.withMessageContaining("at most 1000");
	}

	// A manual node sends no heartbeat, so its types count as unhandled.
	private List<JobHold> holds(UUID job) {
		return this.jobs.holds(List.of(job))
			.get(job)
			.stream()
			.filter((hold) -> !hold.kind().equals("unhandled"))
			.toList();
	}

}
