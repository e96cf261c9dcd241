package dev.workhorse.docs;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;

import javax.sql.DataSource;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Kind.DOCS)
class HandlerDocsIntegrationTests {

	private static final List<String> effects = new CopyOnWriteArrayList<>();

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private static Workhorse workhorse;

	@BeforeAll
	static void start() {
		workhorse = workhorse(database.dataSource());
	}

	@AfterAll
	static void stop() {
		workhorse.stop(Duration.ofSeconds(5));
	}

	private static Workhorse workhorse(DataSource dataSource) {
		Workhorse workhorse = Workhorse.builder(dataSource)
			.handler(HandlerDefinition.of("greeting", Greeting.class, (greeting, job) -> greet(greeting)))
			.handler(HandlerDefinition.of("charge", Charge.class, (charge, job) -> charge(charge, job))
				.maxAttempts(3)
				.retryPolicy(RetryPolicy.fixed(Duration.ofMillis(50))))
			.workOn("default", 10)
			.build();
		workhorse.prepareSchema();
		workhorse.start();
		return workhorse;
	}

	private static String greet(Greeting greeting) {
		return "Hello, " + greeting.name();
	}

	private static Object charge(Charge charge, JobContext job) {
		if (charge.amount() < 0) {
			throw new PermanentFailureException("A charge cannot be negative");
		}
		if (job.attempt() == 1) {
			throw new RetryLaterException("The provider is busy", Duration.ofMillis(10));
		}
		return payments(job.jobId(), charge);
	}

	private static Object payments(UUID idempotencyKey, Charge charge) {
		effects.add(idempotencyKey + " " + charge.amount());
		return "charged";
	}

	@Test
	void resultIsStored() {
		UUID job = workhorse.queue().enqueue("greeting", new Greeting("Ada"));
		assertThat(finished(job)).satisfies((details) -> {
			assertThat(details.state()).isEqualTo(JobState.SUCCEEDED);
			assertThat(details.result()).isEqualTo("\"Hello, Ada\"");
		});
	}

	@Test
	void retryLaterIsRetried() {
		UUID job = workhorse.queue().enqueue("charge", new Charge(5));
		assertThat(finished(job)).satisfies((details) -> {
			assertThat(details.state()).isEqualTo(JobState.SUCCEEDED);
			assertThat(details.attempt()).isEqualTo(2);
			assertThat(details.errors()).singleElement()
				.satisfies((error) -> assertThat(error.type()).isEqualTo(RetryLaterException.class.getName()));
		});
		assertThat(effects).contains(job + " 5");
	}

	@Test
	void permanentFailureIsADeadLetter() {
		UUID job = workhorse.queue().enqueue("charge", new Charge(-1));
		assertThat(finished(job)).satisfies((details) -> {
			assertThat(details.state()).isEqualTo(JobState.FAILED);
			assertThat(details.attempt()).isOne();
		});
	}

	@Test
	void oneTenantFillsAllSlotsAndAnotherIsStillServed() {
		List<String> started = new CopyOnWriteArrayList<>();
		Semaphore ends = new Semaphore(0);
		Workhorse node = Workhorse.builder(database.dataSource())
			.workOn("tenants", 10)
			.limitPerKey("tenants", 10)
			.handler(HandlerDefinition.of("export", String.class, (tenant, job) -> {
				started.add(tenant);
				ends.acquire();
				return null;
			}))
			.build();
		EnqueueOptions.Schedulable options = EnqueueOptions.defaults().queue("tenants");
		node.queue()
			.enqueueAll(Collections.nCopies(30, new EnqueueRequest("export", "big", options.concurrencyKey("big"))));
		node.start();
		try {
			Polling.await("all slots to be busy").until(() -> started.size() == 10);
			node.queue().enqueue("export", "small", options.concurrencyKey("small"));
			// Free only one slot. A claim for two finds three jobs that may start, and
			// chooses among them at random.
			ends.release();
			Polling.await("the next start").until(() -> started.size() == 11);
			assertThat(started).last().isEqualTo("small");
		}
		finally {
			ends.release(31);
			node.stop(Duration.ofSeconds(5));
		}
	}

	@Test
	void whatTheRequestSaysWinsOverTheHandler() {
		UUID job = workhorse.queue().enqueue("charge", new Charge(7), EnqueueOptions.defaults().maxAttempts(1));
		assertThat(finished(job).state()).isEqualTo(JobState.FAILED);
	}

	@Test
	void jobOfAnUnknownTypeIsLeftAlone() {
		UUID unknown = workhorse.queue().enqueue("nobody-handles-this", null);
		finished(workhorse.queue().enqueue("greeting", new Greeting("Grace")));
		assertThat(workhorse.jobs().find(unknown)).hasValueSatisfying((details) -> {
			assertThat(details.state()).isEqualTo(JobState.READY);
			assertThat(details.attempt()).isZero();
		});
	}

	private static JobDetails finished(UUID job) {
		return Polling.await("job %s to finish".formatted(job))
			.until(() -> workhorse.jobs().find(job).orElseThrow(), (details) -> details.state().isFinished());
	}

	record Greeting(String name) {

	}

	record Charge(int amount) {

	}

}
