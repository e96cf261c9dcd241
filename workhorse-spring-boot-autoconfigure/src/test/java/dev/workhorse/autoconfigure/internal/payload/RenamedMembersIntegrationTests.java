package dev.workhorse.autoconfigure.internal.payload;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.payload.PayloadException;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import dev.workhorse.workflow.Workflows;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Renames a member while jobs wait, and follows the refusal's cures until they run.
 */
@ParameterizedClass
@ValueSource(ints = { 2, 3 })
class RenamedMembersIntegrationTests {

	private static final Duration TIMEOUT = Duration.ofMinutes(5);

	private static final Original PAYMENT = new Original(7, 987654321);

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	private final List<Long> booked = new CopyOnWriteArrayList<>();

	private final int jackson;

	RenamedMembersIntegrationTests(int jackson) {
		this.jackson = jackson;
	}

	@Test
	void waitingPaymentFailsUntilItsOldNameIsAnAlias() {
		UUID job = failedPayment();
		application().withBean(AliasedPayments.class, () -> new AliasedPayments(this.booked))
			.run((context) -> retry(context, job));
		assertThat(this.booked).containsExactly(PAYMENT.cents());
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void waitingPaymentFailsUntilItsOldMemberIsIgnored() {
		UUID job = failedPayment();
		application().withBean(IgnoringPayments.class, () -> new IgnoringPayments(this.booked))
			.run((context) -> retry(context, job));
		assertThat(this.booked).containsExactly(0L);
	}

	private UUID failedPayment() {
		UUID[] job = new UUID[1];
		application().withBean(RenamedPayments.class, () -> new RenamedPayments(this.booked)).run((context) -> {
			job[0] = context.getBean(Queue.class).enqueue("book", PAYMENT);
			assertRefused(context, job[0]);
		});
		return job[0];
	}

	@ParameterizedTest
	@EnumSource
	@Tag(Kind.EXHAUSTIVE)
	void storedValueFailsItsJobUntilItsOldNameIsAnAlias(Source source) {
		Flow flow = new Flow(this.booked);
		application().withBean(Flow.class, () -> flow).run((context) -> {
			UUID job = context.getBean(Queue.class).enqueue("flow", source);
			if (source == Source.SIGNAL || source == Source.EVENT) {
				TestJobStore.awaitState(context, job, JobState.WAITING);
				context.getBean(Workflows.class).signal(job, "paid", PAYMENT);
				context.getBean(Conductor.class).emit("paid", PAYMENT);
			}
			assertRefused(context, job);
			flow.type = Aliased.class;
			retry(context, job);
		});
		assertThat(this.booked).containsExactly(PAYMENT.cents());
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void resultIsRefusedUntilItsOldNameIsAnAlias() {
		application().withBean(Flow.class, () -> new Flow(this.booked)).run((context) -> {
			UUID job = context.getBean(Queue.class).enqueue("quote", 7);
			Workflows workflows = context.getBean(Workflows.class);
			assertThatExceptionOfType(PayloadException.class)
				.isThrownBy(() -> workflows.await(job, Renamed.class, TIMEOUT))
				.withMessageContainingAll("'cents'", "'amount'", "@JsonAlias");
			assertThat(workflows.await(job, Aliased.class, TIMEOUT)).isEqualTo(new Aliased(7, PAYMENT.cents()));
		});
	}

	private void assertRefused(BeanFactory context, UUID job) {
		JobDetails failed = TestJobStore.awaitState(context, job, JobState.FAILED);
		assertThat(failed.errors().get(0).message())
			.contains("'cents'", "'amount'", "@JsonAlias", "@JsonIgnoreProperties")
			.doesNotContain(Long.toString(PAYMENT.cents()));
		assertThat(this.booked).isEmpty();
	}

	private static void retry(BeanFactory context, UUID job) {
		context.getBean(Jobs.class).retry(job, "cured", new Audit("ada", "Deployed the cure"));
		TestJobStore.awaitState(context, job, JobState.SUCCEEDED);
	}

	private ApplicationContextRunner application() {
		return TestJobStore.application(this.database)
			.withConfiguration(
					AutoConfigurations.of((this.jackson == 2) ? BootMappers.JACKSON2 : BootMappers.JACKSON3));
	}

	enum Source {

		STEP, SIGNAL, EVENT, CHILD

	}

	interface Payment {

		long amount();

	}

	record Original(long id, long cents) {
	}

	record Renamed(long id, long amount) implements Payment {
	}

	record Aliased(long id, @JsonAlias("cents") long amount) implements Payment {
	}

	@JsonIgnoreProperties("cents")
	record Ignoring(long id, long amount) {
	}

	record RenamedPayments(List<Long> booked) {

		@JobHandler(value = "book", maxAttempts = 1)
		void book(Renamed payment) {
			this.booked.add(payment.amount());
		}

	}

	record AliasedPayments(List<Long> booked) {

		@JobHandler("book")
		void book(Aliased payment) {
			this.booked.add(payment.amount());
		}

	}

	record IgnoringPayments(List<Long> booked) {

		@JobHandler("book")
		void book(Ignoring payment) {
			this.booked.add(payment.amount());
		}

	}

	static class Flow {

		private final List<Long> booked;

		/** The class that the deployed code has. */
		private volatile Class<? extends Payment> type = Renamed.class;

		private volatile boolean stepStored;

		Flow(List<Long> booked) {
			this.booked = booked;
		}

		@JobHandler(value = "flow", maxAttempts = 1)
		void run(Source source, JobContext job) {
			Payment payment = switch (source) {
				case STEP -> step(job);
				case SIGNAL -> job.awaitSignal("paid", this.type, TIMEOUT);
				case EVENT -> job.awaitEvent("paid", EventMatch.of("paid"), this.type);
				case CHILD -> {
					job.invokeChild("quote", "quote", 7);
					yield job.awaitChild("quote", this.type);
				}
			};
			this.booked.add(payment.amount());
		}

		private Payment step(JobContext job) {
			if (!this.stepStored) {
				job.checkpoint("charge", Original.class, () -> PAYMENT);
				this.stepStored = true;
				job.sleep("deployment", Duration.ofMillis(1));
			}
			return job.checkpoint("charge", this.type, () -> {
				throw new IllegalStateException("Charged twice");
			});
		}

		@JobHandler("quote")
		Original quote(long id) {
			return new Original(id, PAYMENT.cents());
		}

	}

}
