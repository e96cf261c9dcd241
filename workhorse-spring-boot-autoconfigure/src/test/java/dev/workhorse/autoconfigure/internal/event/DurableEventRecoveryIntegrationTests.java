package dev.workhorse.autoconfigure.internal.event;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.event.DurableEventListener;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.JobSummary;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The questions that users of Spring Modulith's event publication registry have asked
 * about events that are handled again: none may be handled twice because somebody was
 * impatient, because a second node started, or because another listener failed, and it
 * must be seen which one is running, which one has failed, and why.
 */
@Tag(Kind.EXHAUSTIVE)
class DurableEventRecoveryIntegrationTests {

	private static final Audit IMPATIENT = new Audit("ada", "it takes too long");

	private static final List<String> SEEN = new CopyOnWriteArrayList<>();

	private static final Set<String> BROKEN = ConcurrentHashMap.newKeySet();

	private static CountDownLatch goOn = new CountDownLatch(1);

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	@BeforeEach
	void forget() {
		SEEN.clear();
		BROKEN.clear();
		goOn = new CountDownLatch(1);
		new JdbcTemplate(database.dataSource())
			.execute("truncate workhorse.job, workhorse.job_run, workhorse.job_outcome");
	}

	private static ApplicationContextRunner application() {
		return TestJobStore.application(database).withUserConfiguration(Shop.class);
	}

	private static List<JobSummary> jobs(ApplicationContext context, JobState state) {
		return context.getBean(Jobs.class).list(JobFilter.all().in(state), null, 100).items();
	}

	@Test
	void impatientOperatorCausesNoSecondDelivery() {
		application().run((context) -> {
			IntStream.range(0, 10).forEach((number) -> context.publishEvent(new Paid("order-" + number)));
			Polling.await("all run").until(() -> SEEN.size() == 10);
			OperatorJobs jobs = context.getBean(OperatorJobs.class);
			jobs(context, JobState.RUNNING).forEach((job) -> assertThat(jobs.runNow(job.id(), IMPATIENT)).isFalse());
			assertThat(jobs.redriveAll(DeadLetterFilter.all(), "impatient", IMPATIENT, false)).isZero();
			goOn.countDown();
			Polling.await("all done").until(() -> jobs(context, JobState.SUCCEEDED).size() == 10);
			assertThat(SEEN).hasSize(10).doesNotHaveDuplicates();
		});
	}

	@Test
	void secondNodeThatStartsTakesNoEventOfTheFirst() {
		application().run((first) -> {
			first.publishEvent(new Paid("order-1"));
			Polling.await("running").until(() -> SEEN.size() == 1);
			application().run((second) -> {
				second.publishEvent(new Paid("order-2"));
				Polling.await("running").until(() -> SEEN.size() == 2);
				goOn.countDown();
				Polling.await("all done").until(() -> jobs(second, JobState.SUCCEEDED).size() == 2);
			});
			assertThat(SEEN).containsExactly("order-1", "order-2");
		});
	}

	@Test
	void onlyTheListenerThatFailedIsRunAgainAndItsErrorIsSeen() {
		goOn.countDown();
		BROKEN.add("receipt");
		application().run((context) -> {
			context.publishEvent(new Shipped("order-1"));
			Polling.await("one failed").until(() -> jobs(context, JobState.FAILED).size() == 1);
			Polling.await("the other done").until(() -> jobs(context, JobState.SUCCEEDED).size() == 1);
			OperatorJobs jobs = context.getBean(OperatorJobs.class);
			assertThat(jobs.deadLetters(DeadLetterFilter.all(), null, 10).items()).singleElement()
				.satisfies((letter) -> assertThat(jobs.find(letter.id()).orElseThrow().errors()).singleElement()
					.satisfies((error) -> assertThat(error.message()).isEqualTo("no paper")));
			BROKEN.clear();
			jobs.redriveAll(DeadLetterFilter.all(), "repaired", IMPATIENT, false);
			jobs.redriveAll(DeadLetterFilter.all(), "repaired", IMPATIENT, false);
			Polling.await("done").until(() -> jobs(context, JobState.SUCCEEDED).size() == 2);
			assertThat(SEEN).containsExactlyInAnyOrder("receipt order-1 1", "label order-1 1", "receipt order-1 1");
		});
	}

	record Paid(String order) {

	}

	record Shipped(String order) {

	}

	static class Shop {

		@DurableEventListener
		void book(Paid event) throws InterruptedException {
			SEEN.add(event.order());
			goOn.await();
		}

		@DurableEventListener
		void print(Shipped event, JobContext job) {
			SEEN.add("receipt %s %d".formatted(event.order(), job.attempt()));
			if (BROKEN.contains("receipt")) {
				throw new PermanentFailureException("no paper");
			}
		}

		@DurableEventListener
		void label(Shipped event, JobContext job) {
			SEEN.add("label %s %d".formatted(event.order(), job.attempt()));
		}

	}

}
