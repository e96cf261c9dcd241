package dev.workhorse.benchmarks;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.operations.Audit;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Workhorse;
import org.slf4j.LoggerFactory;

import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * The jobs that fill the store of an incident. Workhorse writes one model job, which SQL
 * then copies.
 */
enum IncidentJobs {

	/** Jobs that failed in the last hour, and whose next attempts are hours away. */
	RETRYING(Duration.ofHours(1)),

	/** Jobs that became dead letters in the last hour. */
	FAILED(Duration.ofHours(1)),

	/** Jobs that are all due at the same instant, in about two hours. */
	DELAYED(Duration.ZERO),

	/** Daily schedules, spread over the day, whose last runs have succeeded. */
	SCHEDULES(Duration.ofHours(22));

	static final String TYPE = "order.sync";

	static final String REPORT = "report";

	private final Duration acceptedOver;

	IncidentJobs(Duration acceptedOver) {
		this.acceptedOver = acceptedOver;
	}

	/**
	 * Create a store with these jobs, vacuumed and analyzed.
	 */
	IncidentStore fill(BenchmarkDatabase server, int jobs) throws IOException {
		long start = System.nanoTime();
		IncidentStore store = IncidentStore.empty(server);
		writeModel(store);
		copyModel(store, jobs);
		store.jdbc().execute("vacuum (analyze)");
		server.checkpoint();
		System.out.printf("Filled a store with %s jobs (%s) in %d s%n", Figures.number(jobs), this,
				Duration.ofNanos(System.nanoTime() - start).toSeconds());
		return store;
	}

	private void writeModel(IncidentStore store) {
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl(store.url());
			pool.setMaximumPoolSize(4);
			Workhorse node = Workhorse.builder(pool)
				.manual()
				.handler(HandlerDefinition.of(TYPE, Payload.class, IncidentJobs::fail))
				.handler(HandlerDefinition.of(REPORT, Payload.class, (payload, job) -> null))
				.build();
			node.start();
			try {
				enqueueModel(node);
				if (this != DELAYED) {
					runQuietly(node);
				}
			}
			finally {
				node.stop(Duration.ofSeconds(10));
			}
		}
	}

	private void enqueueModel(Workhorse node) {
		Payload payload = Payload.small(0);
		EnqueueOptions.Schedulable options = EnqueueOptions.idempotencyKey("order").concurrencyKey("customer-");
		switch (this) {
			case RETRYING ->
				node.queue().enqueue(TYPE, payload, options.retryPolicy(RetryPolicy.fixed(Duration.ofHours(6))));
			case FAILED -> node.queue().enqueue(TYPE, payload, options.maxAttempts(1));
			case DELAYED -> node.queue().enqueue(TYPE, payload, options.delay(Duration.ofHours(2)));
			case SCHEDULES -> {
				node.recurringJobs().put(REPORT, REPORT, payload, Recurrence.cron("0 0 0 * * *"));
				node.recurringJobs().runNow(REPORT, new Audit("benchmark", "the model of a last run"));
			}
		}
	}

	/**
	 * The log of a model's failure would look like a failure of the benchmark.
	 */
	private static void runQuietly(Workhorse node) {
		Logger failures = (Logger) LoggerFactory.getLogger("dev.workhorse.failures");
		Level level = failures.getLevel();
		failures.setLevel(Level.OFF);
		try {
			if (node.runNext().isEmpty()) {
				throw new IllegalStateException("The model job was not due");
			}
		}
		finally {
			failures.setLevel(level);
		}
	}

	private static Object fail(Payload payload, JobContext job) {
		throw new IllegalStateException("The provider is down", new ConnectException("Connection refused"));
	}

	private void copyModel(IncidentStore store, int jobs) throws IOException {
		// The statements share temporary objects.
		try (SingleConnectionDataSource connection = new SingleConnectionDataSource(store.url(), true)) {
			JdbcTemplate session = new JdbcTemplate(connection);
			session.execute(sql("copy-model-rows.sql"));
			session.update(sql("list-copies.sql"), jobs, this.acceptedOver.toSeconds());
			session.execute(sql("copy-model-job.sql"));
			if (this == SCHEDULES) {
				session.execute(sql("copy-model-schedule.sql"));
			}
		}
	}

	private static String sql(String file) throws IOException {
		return new ClassPathResource(file, IncidentJobs.class).getContentAsString(StandardCharsets.UTF_8);
	}

}
