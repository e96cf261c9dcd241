package dev.workhorse.benchmarks;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;

import javax.sql.DataSource;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerBuilder;
import com.github.kagkarlsson.scheduler.SchedulerClient;
import com.github.kagkarlsson.scheduler.event.AbstractSchedulerListener;
import com.github.kagkarlsson.scheduler.serializer.JacksonSerializer;
import com.github.kagkarlsson.scheduler.task.ExecutionComplete;
import com.github.kagkarlsson.scheduler.task.TaskInstance;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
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

	private final SchedulerClient client;

	private volatile LongConsumer handler = (number) -> {
	};

	private final OneTimeTask<Payload> task = Tasks.oneTime("benchmark", Payload.class)
		.execute((instance, context) -> this.handler.accept(instance.getData().number()));

	private @Nullable HikariDataSource pool;

	private @Nullable Scheduler scheduler;

	DbSchedulerContender(BenchmarkDatabase database) {
		this.database = database;
		createTable(database);
		this.client = client(database.pool(WORKERS));
	}

	static void createTable(BenchmarkDatabase database) {
		new ResourceDatabasePopulator(TABLE).execute(Objects.requireNonNull(database.jdbc().getDataSource()));
	}

	private SchedulerClient client(DataSource dataSource) {
		return SchedulerClient.Builder.create(dataSource, List.of(this.task))
			.serializer(new JacksonSerializer())
			.build();
	}

	@Override
	public String name() {
		return "db-scheduler";
	}

	@Override
	public String settings() {
		return settings(POLL) + ", a pool of " + (WORKERS + 4);
	}

	static String settings(Duration poll) {
		return "`pollUsingLockAndFetch(%.0f, %.0f)`, %d threads, poll interval %d ms, immediate execution"
			.formatted(LOWER, UPPER, WORKERS, poll.toMillis());
	}

	private TaskInstance<Payload> instance(String key, Payload payload) {
		return this.task.instance(key, payload);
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
	public void start(LongConsumer handling, LongConsumer ended) {
		this.handler = handling;
		HikariDataSource opened = this.database.pool(WORKERS + 4);
		this.pool = opened;
		this.scheduler = start(Scheduler.create(opened, this.task), POLL, ended);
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

}
