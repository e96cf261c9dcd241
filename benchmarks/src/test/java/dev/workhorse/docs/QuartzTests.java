package dev.workhorse.docs;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quartz.CronScheduleBuilder;
import org.quartz.DisallowConcurrentExecution;
import org.quartz.Job;
import org.quartz.JobBuilder;
import org.quartz.JobDetail;
import org.quartz.JobExecutionContext;
import org.quartz.JobExecutionException;
import org.quartz.JobKey;
import org.quartz.ObjectAlreadyExistsException;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.Trigger;
import org.quartz.TriggerBuilder;
import org.quartz.impl.StdSchedulerFactory;
import org.quartz.listeners.JobChainingJobListener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Holds what <em>Move from another scheduler</em> says about Quartz to Quartz.
 */
@Tag(Kind.COMPATIBILITY)
class QuartzTests {

	private final List<JobExecutionContext> runs = new CopyOnWriteArrayList<>();

	private final CountDownLatch release = new CountDownLatch(1);

	private Scheduler scheduler;

	static Scheduler scheduler(Map<String, String> jobStore) throws SchedulerException {
		Properties properties = new Properties();
		properties.put("org.quartz.scheduler.instanceName", UUID.randomUUID().toString());
		properties.put("org.quartz.threadPool.threadCount", "3");
		properties.put("org.quartz.jobStore.misfireThreshold", "60000");
		jobStore.forEach((name, value) -> properties.put("org.quartz.jobStore." + name, value));
		return new StdSchedulerFactory(properties).getScheduler();
	}

	@BeforeEach
	void createScheduler() throws SchedulerException {
		this.scheduler = scheduler(Map.of());
	}

	@AfterEach
	void stop() throws SchedulerException {
		this.release.countDown();
		this.scheduler.shutdown(true);
	}

	@Test
	void secondJobOfANameIsRefused() throws SchedulerException {
		new QuartzReports().request(this.scheduler, 7);
		assertThatExceptionOfType(ObjectAlreadyExistsException.class)
			.isThrownBy(() -> new QuartzReports().request(this.scheduler, 7));
	}

	@Test
	void runsOverlapByDefault() throws SchedulerException {
		start(Overlapping.class, everySecond(), this::block);
		Polling.await("a second run during the first").until(() -> this.runs.size() >= 2);
	}

	@Test
	void runThatMustNotOverlapIsDelayedAndNotSkipped() throws SchedulerException {
		start(Exclusive.class, everySecond(), this::block);
		Polling.await("the first run").until(() -> !this.runs.isEmpty());
		Instant first = planned(0);
		Polling.await("two more to be due").until(() -> Instant.now().isAfter(first.plusSeconds(2)));
		assertThat(this.runs).hasSize(1);
		this.release.countDown();
		Polling.await("the delayed runs").until(() -> this.runs.size() >= 3);
		assertThat(List.of(planned(1), planned(2))).containsExactly(first.plusSeconds(1), first.plusSeconds(2));
	}

	@ParameterizedTest
	@MethodSource
	void misfireInstructionDecidesHowManyMissedRunsFollow(CronScheduleBuilder yearly, int expected)
			throws SchedulerException {
		Instant threeYearsAgo = ZonedDateTime.now(ZoneOffset.UTC).minusYears(3).toInstant();
		Trigger trigger = TriggerBuilder.newTrigger().startAt(threeYearsAgo).withSchedule(yearly).build();
		start(Overlapping.class, trigger, this.runs::add);
		Polling.await("the missed runs")
			.until(() -> this.runs.size() >= expected && this.scheduler.getTrigger(trigger.getKey())
				.getNextFireTime()
				.toInstant()
				.isAfter(Instant.now()));
		this.scheduler.shutdown(true);
		assertThat(this.runs).hasSize(expected);
	}

	static Stream<Arguments> misfireInstructionDecidesHowManyMissedRunsFollow() {
		Supplier<CronScheduleBuilder> yearly = () -> CronScheduleBuilder.cronSchedule("0 0 0 1 1 ?");
		return Stream.of(Arguments.of(yearly.get(), 1),
				Arguments.of(yearly.get().withMisfireHandlingInstructionDoNothing(), 0),
				Arguments.of(yearly.get().withMisfireHandlingInstructionIgnoreMisfires(), 3));
	}

	@ParameterizedTest
	@CsvSource({ "false, 1", "true, 3" })
	void failedJobRunsAgainOnlyIfItAsksToRefire(boolean refire, int expected) throws SchedulerException {
		Trigger now = TriggerBuilder.newTrigger().build();
		start(Overlapping.class, now, (context) -> {
			this.runs.add(context);
			throw new JobExecutionException("Failed", refire && this.runs.size() < 3);
		});
		Polling.await("the end").until(() -> !this.scheduler.checkExists(now.getKey()));
		assertThat(this.runs).hasSize(expected);
	}

	@Test
	void chainContinuesAfterAFailure() throws SchedulerException {
		JobDetail second = JobBuilder.newJob(Overlapping.class).withIdentity("second").storeDurably().build();
		this.scheduler.addJob(second, false);
		JobChainingJobListener chain = new JobChainingJobListener("chain");
		chain.addJobChainLink(JobKey.jobKey("first"), second.getKey());
		this.scheduler.getListenerManager().addJobListener(chain);
		start(Overlapping.class, TriggerBuilder.newTrigger().build(), (context) -> {
			this.runs.add(context);
			throw new JobExecutionException("Failed");
		});
		Polling.await("both jobs")
			.untilAsserted(() -> assertThat(this.runs).extracting((run) -> run.getJobDetail().getKey().getName())
				.containsExactly("first", "second"));
	}

	private static Trigger everySecond() {
		return TriggerBuilder.newTrigger().withSchedule(CronScheduleBuilder.cronSchedule("* * * * * ?")).build();
	}

	/**
	 * Start a job. Quartz reads annotations from the class, and runs the given work.
	 */
	private void start(Class<? extends Job> type, Trigger trigger, Job work) throws SchedulerException {
		this.scheduler.setJobFactory((bundle, scheduler) -> work);
		this.scheduler.scheduleJob(JobBuilder.newJob(type).withIdentity("first").build(), trigger);
		this.scheduler.start();
	}

	private void block(JobExecutionContext context) throws JobExecutionException {
		this.runs.add(context);
		try {
			this.release.await();
		}
		catch (InterruptedException ex) {
			throw new JobExecutionException(ex);
		}
	}

	private Instant planned(int run) {
		return this.runs.get(run).getScheduledFireTime().toInstant();
	}

	interface Overlapping extends Job {

	}

	@DisallowConcurrentExecution
	interface Exclusive extends Job {

	}

}
