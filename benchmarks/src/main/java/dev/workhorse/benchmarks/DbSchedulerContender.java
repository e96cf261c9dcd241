package dev.workhorse.benchmarks;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerBuilder;
import com.github.kagkarlsson.scheduler.SchedulerClient;
import com.github.kagkarlsson.scheduler.event.AbstractSchedulerListener;
import com.github.kagkarlsson.scheduler.serializer.JacksonSerializer;
import com.github.kagkarlsson.scheduler.task.ExecutionComplete;
import com.github.kagkarlsson.scheduler.task.TaskInstance;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.RecurringTaskWithPersistentSchedule;
import com.github.kagkarlsson.scheduler.task.helper.ScheduleAndData;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.github.kagkarlsson.scheduler.task.schedule.FixedDelay;
import com.github.kagkarlsson.scheduler.task.schedule.Schedule;
import com.zaxxer.hikari.HikariDataSource;
import org.jspecify.annotations.Nullable;

import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/**
 * db-scheduler.
 */
final class DbSchedulerContender implements Contender {

	private static final Resource TABLE = new ClassPathResource("db-scheduler.sql", DbSchedulerContender.class);

	private static final double LOWER = 1;

	private static final double UPPER = 20;

	private static final Duration POLL = Duration.ofMillis(100);

	private final BenchmarkDatabase database;

	private final Duration poll;

	private final SchedulerClient client;

	private volatile LongConsumer handler = (number) -> {
	};

	private final OneTimeTask<Payload> task = Tasks.oneTime("benchmark", Payload.class)
		.execute((instance, context) -> this.handler.accept(instance.getData().number()));

	private volatile Consumer<Duration> late = (lateness) -> {
	};

	private final RecurringTaskWithPersistentSchedule<Recurring> recurring = Tasks
		.recurringWithPersistentSchedule("recurring", Recurring.class)
		.execute((instance, context) -> this.late
			.accept(Duration.between(context.getExecution().getExecutionTime(), Instant.now())));

	private @Nullable HikariDataSource pool;

	private @Nullable Scheduler scheduler;

	DbSchedulerContender(BenchmarkDatabase database) {
		this(database, POLL);
	}

	DbSchedulerContender(BenchmarkDatabase database, Duration poll) {
		this.poll = poll;
		this.database = database;
		createTable(database);
		this.client = client(database.pool(WORKERS));
	}

	static void createTable(BenchmarkDatabase database) {
		new ResourceDatabasePopulator(TABLE).execute(Objects.requireNonNull(database.jdbc().getDataSource()));
	}

	private SchedulerClient client(DataSource dataSource) {
		return SchedulerClient.Builder.create(dataSource, List.of(this.task, this.recurring))
			.serializer(new JacksonSerializer())
			.build();
	}

	@Override
	public String name() {
		return "db-scheduler";
	}

	@Override
	public String settings() {
		return settings(this.poll) + ", a pool of " + (WORKERS + 4);
	}

	static String settings(Duration poll) {
		return "`pollUsingLockAndFetch(%.0f, %.0f)`, %d threads, poll interval %d ms, immediate execution"
			.formatted(LOWER, UPPER, WORKERS, poll.toMillis());
	}

	private TaskInstance<Payload> instance(String key, Payload payload) {
		return this.task.instance(key, payload);
	}

	@Override
	public void enqueue(String key, Payload payload) {
		Scheduler running = this.scheduler;
		SchedulerClient through = (running != null) ? running : this.client;
		through.scheduleIfNotExists(instance(key, payload), Instant.now());
	}

	@Override
	public void enqueueAll(List<Payload> payloads) {
		for (int first = 0; first < payloads.size(); first += 1_000) {
			Instant now = Instant.now();
			List<TaskInstance<?>> instances = payloads.subList(first, Math.min(payloads.size(), first + 1_000))
				.stream()
				.<TaskInstance<?>>map((payload) -> instance("job-" + payload.number(), payload))
				.toList();
			this.client.scheduleBatch(instances, now);
		}
	}

	@Override
	public void recur(int jobs, Duration interval, Consumer<Duration> lateness) {
		this.late = lateness;
		List<TaskInstance<?>> instances = IntStream.range(0, jobs)
			.<TaskInstance<?>>mapToObj((i) -> new TaskInstance<>(this.recurring.getName(), "recurring-" + i,
					new Recurring(interval.toSeconds())))
			.toList();
		this.client.scheduleBatch(instances, Instant.now().plus(interval));
	}

	@Override
	public void start(LongConsumer handling, LongConsumer ended) {
		this.handler = handling;
		HikariDataSource opened = this.database.pool(WORKERS + 4);
		this.pool = opened;
		this.scheduler = start(Scheduler.create(opened, this.task, this.recurring), this.poll, ended);
	}

	static Scheduler start(SchedulerBuilder builder, Duration poll, LongConsumer ended) {
		Scheduler started = builder.threads(WORKERS)
			.pollUsingLockAndFetch(LOWER, UPPER)
			.pollingInterval(poll)
			.enableImmediateExecution()
			.serializer(new JacksonSerializer())
			.addSchedulerListener(new AbstractSchedulerListener() {
				@Override
				public void onExecutionComplete(ExecutionComplete executionComplete) {
					ended.accept(1);
				}
			})
			.build();
		started.start();
		return started;
	}

	@Override
	public void stop() {
		if (this.scheduler != null) {
			this.scheduler.stop();
			this.scheduler = null;
		}
		if (this.pool != null) {
			this.pool.close();
			this.pool = null;
		}
	}

	@Override
	public void truncate() {
		this.database.jdbc().execute("truncate scheduled_tasks");
	}

	/**
	 * How often a recurring job runs.
	 *
	 * @param seconds the interval
	 */
	record Recurring(long seconds) implements ScheduleAndData {

		@Override
		@JsonIgnore
		public Schedule getSchedule() {
			return FixedDelay.ofSeconds((int) this.seconds);
		}

		@Override
		@JsonIgnore
		public @Nullable Object getData() {
			return null;
		}

	}

}
