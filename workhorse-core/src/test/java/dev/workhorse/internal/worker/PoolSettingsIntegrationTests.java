package dev.workhorse.internal.worker;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.Subscription;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node that takes all of its connections from the application's pool, however that is
 * set up.
 */
@Tag(Kind.EXHAUSTIVE)
class PoolSettingsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final List<String> runs = new CopyOnWriteArrayList<>();

	@ParameterizedTest
	@EnumSource
	void everyKindOfJobRunsOnceAndNothingFails(Pool setting) {
		try (HikariDataSource pool = setting.create(); Logs logs = new Logs()) {
			DataSource dataSource = setting.wrapper.apply(pool);
			Workhorse node = Workhorse.builder(dataSource)
				.pollInterval(Duration.ofMillis(100))
				.maintenanceInterval(Duration.ofMillis(200))
				.workOn("default", 4)
				.workOn("limited", 2)
				.limitPerKey("limited", 1)
				.limitRate("limited", 100, Duration.ofSeconds(1))
				.handler(handler("plain"))
				.handler(handler("again"))
				.handler(handler("transactional").inTransaction())
				.handler(handler("parent"))
				.handler(handler("child"))
				.handler(handler("event").subscribedTo(Subscription.to("told")))
				.build();
			node.start();
			try {
				runJobs(node, setting.name());
				assertThat(Internals.of(node).jobs().workers()).isNotEmpty();
				assertThat(Internals.of(node).jobs().statistics(Duration.ZERO).jobs()).isNotNull();
			}
			finally {
				node.stop(Duration.ofSeconds(10));
			}
			assertThat(this.runs).containsExactlyInAnyOrder("plain 1", "plain 1", "plain 1", "again 1", "again 2",
					"transactional 1", "parent 1", "child 1", "event 1");
			assertThat(logs.warnings()).singleElement()
				.asString()
				.startsWith("Failed, next attempt")
				.contains("(again)");
			if (setting != Pool.OF_ONE) {
				assertThat(logs.containing("instead of listening")).isEmpty();
			}
			assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isZero();
			assertThat(new JdbcTemplate(pool).queryForObject("show transaction_isolation", String.class))
				.isEqualTo((setting == Pool.SERIALIZABLE) ? "serializable" : "read committed");
		}
	}

	private void runJobs(Workhorse node, String key) {
		EnqueueOptions quickly = EnqueueOptions.defaults().retryPolicy(RetryPolicy.fixed(Duration.ofMillis(10)));
		List<UUID> jobs = List.of(node.queue().enqueue("plain", "x"),
				node.queue().enqueue("plain", "x", EnqueueOptions.defaults().queue("limited").concurrencyKey("k")),
				node.conductor().invoke("plain", "x", InvokeOptions.dedupeKey(key)),
				node.queue().enqueue("again", "x", quickly), node.queue().enqueue("transactional", "x"),
				node.queue().enqueue("parent", "x"));
		node.conductor().emit("told", "x");
		for (UUID job : jobs) {
			Polling.await("job " + job)
				.until(() -> node.jobs().find(job).orElseThrow().state(), JobState.SUCCEEDED::equals);
		}
		Polling.await("all run").until(() -> database.count("job_run") == 0);
	}

	private HandlerDefinition handler(String type) {
		return HandlerDefinition.of(type, String.class, (payload, job) -> {
			job.progress(type);
			if (type.equals("parent")) {
				job.invokeChild("one", "child", "x");
				job.awaitChild("one", String.class);
			}
			this.runs.add(type + " " + job.attempt());
			return handle(type, job);
		});
	}

	private static Object handle(String type, JobContext job) {
		if (type.equals("again") && job.attempt() == 1) {
			throw new IllegalStateException("again");
		}
		return type;
	}

	/**
	 * How a pool is set up.
	 */
	@SuppressWarnings("ImmutableEnumChecker") // functions do not change
	enum Pool {

		WITHOUT_AUTO_COMMIT((config) -> config.setAutoCommit(false), (pool) -> pool),

		SERIALIZABLE((config) -> config.setTransactionIsolation("TRANSACTION_SERIALIZABLE"), (pool) -> pool),

		ROUTED((config) -> config.setAutoCommit(false), Pool::routing),

		LAZY((config) -> config.setAutoCommit(false), LazyConnectionDataSourceProxy::new),

		OF_ONE((config) -> config.setMaximumPoolSize(1), (pool) -> pool);

		private final Consumer<HikariConfig> settings;

		private final Function<HikariDataSource, DataSource> wrapper;

		Pool(Consumer<HikariConfig> settings, Function<HikariDataSource, DataSource> wrapper) {
			this.settings = settings;
			this.wrapper = wrapper;
		}

		private HikariDataSource create() {
			return database.database().newDataSource(this.settings);
		}

		private static DataSource routing(HikariDataSource pool) {
			AbstractRoutingDataSource routing = new AbstractRoutingDataSource() {

				@Override
				protected Object determineCurrentLookupKey() {
					return TransactionSynchronizationManager.isCurrentTransactionReadOnly() ? "replica" : "main";
				}

			};
			routing.setTargetDataSources(Map.of("main", pool));
			routing.setLenientFallback(false);
			routing.afterPropertiesSet();
			return routing;
		}

	}

}
