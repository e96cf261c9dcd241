package dev.workhorse.docs;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.jobrunr.dashboard.JobRunrDashboardWebServerConfiguration;
import org.jobrunr.jobs.annotations.Job;
import org.jobrunr.jobs.filters.RetryFilter;
import org.jobrunr.jobs.mappers.JobMapper;
import org.jobrunr.jobs.states.StateName;
import org.jobrunr.scheduling.JobScheduler;
import org.jobrunr.server.BackgroundJobServer;
import org.jobrunr.server.BackgroundJobServerConfiguration;
import org.jobrunr.server.BackgroundJobServerConfigurationReader;
import org.jobrunr.server.JobActivator;
import org.jobrunr.storage.InMemoryStorageProvider;
import org.jobrunr.utils.mapper.jackson.JacksonJsonMapper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Holds what <em>Move from another scheduler</em> says about JobRunr to JobRunr.
 */
@Tag(Kind.COMPATIBILITY)
class JobRunrTests {

	private final InMemoryStorageProvider storage = storage();

	private final JobScheduler scheduler = new JobScheduler(this.storage);

	private final Work work = new Work();

	private final BackgroundJobServer server = new BackgroundJobServer(this.storage, new JacksonJsonMapper(),
			new JobActivator() {
				@Override
				public <T> T activateJob(Class<T> type) {
					return type.cast(JobRunrTests.this.work);
				}
			},
			BackgroundJobServerConfiguration.usingStandardBackgroundJobServerConfiguration()
				.andWorkerCount(1)
				.andPollInterval(Duration.ofMillis(200))
				// A busy machine must not make the server give itself up.
				.andServerTimeoutPollIntervalMultiplicand(1_000));

	static InMemoryStorageProvider storage() {
		InMemoryStorageProvider storage = new InMemoryStorageProvider();
		storage.setJobMapper(new JobMapper(new JacksonJsonMapper()));
		return storage;
	}

	@AfterEach
	void stop() {
		this.server.stop();
		this.storage.close();
	}

	@Test
	void exampleEnqueuesOnceAndSchedulesEachTime() {
		JobRunrReports reports = new JobRunrReports(this.scheduler);
		reports.request(7);
		reports.request(7);
		assertThat(this.storage.countJobs(StateName.ENQUEUED)).isOne();
		assertThat(this.storage.countJobs(StateName.SCHEDULED)).isEqualTo(2);
	}

	@Test
	void idIsTakenUntilTheJobIsRemovedAndOtherArgumentsAreIgnored() {
		UUID id = UUID.randomUUID();
		this.scheduler.<Work>enqueue(id, (work) -> work.send(1));
		this.server.start();
		Polling.await("success").until(() -> this.storage.getJobById(id).hasState(StateName.SUCCEEDED));
		this.scheduler.<Work>enqueue(id, (work) -> work.send(2));
		assertThat(this.storage.getJobById(id).getJobDetails().getJobParameterValues()).containsExactly(1);

		this.storage.deletePermanently(id);
		this.scheduler.<Work>enqueue(id, (work) -> work.send(3));
		Polling.await("the second job").untilAsserted(() -> assertThat(this.work.sent).containsExactly(1, 3));
	}

	@Test
	void threeRetriesAreFourAttempts() {
		this.server.setJobFilters(List.of(new RetryFilter(RetryFilter.DEFAULT_NBR_OF_RETRIES, 0)));
		UUID id = this.scheduler.<Work>enqueue((work) -> work.fail()).asUUID();
		this.server.start();
		Polling.await("the last failure").until(() -> this.storage.getJobById(id).hasState(StateName.FAILED));
		assertThat(this.work.failures).hasValue(4);
	}

	@Test
	void nextRunOfARecurringJobIsStoredAheadAndOutlivesIt() {
		this.scheduler.<Work>scheduleRecurrently("leap", "0 6 29 2 *", (work) -> work.send(1));
		this.server.start();
		Polling.await("the next run").until(() -> this.storage.countJobs(StateName.SCHEDULED) == 1);
		this.scheduler.deleteRecurringJob("leap");
		assertThat(this.storage.getRecurringJobs()).isEmpty();
		assertThat(this.storage.countJobs(StateName.SCHEDULED)).isOne();
	}

	@Test
	void defaults() {
		BackgroundJobServerConfigurationReader server = new BackgroundJobServerConfigurationReader(
				BackgroundJobServerConfiguration.usingStandardBackgroundJobServerConfiguration());
		assertThat(server.getDeleteSucceededJobsAfter()).hasHours(36);
		assertThat(server.getPermanentlyDeleteDeletedJobsAfter()).hasHours(72);
		assertThat(RetryFilter.DEFAULT_NBR_OF_RETRIES).isEqualTo(10);
		assertThat(JobRunrDashboardWebServerConfiguration.usingStandardDashboardConfiguration())
			.hasFieldOrPropertyWithValue("port", 8000);
	}

	public static class Work {

		private final List<Integer> sent = new CopyOnWriteArrayList<>();

		private final AtomicInteger failures = new AtomicInteger();

		public void send(int number) {
			this.sent.add(number);
		}

		@Job(retries = 3)
		public void fail() {
			throw new IllegalStateException("Failure " + this.failures.incrementAndGet());
		}

	}

}
