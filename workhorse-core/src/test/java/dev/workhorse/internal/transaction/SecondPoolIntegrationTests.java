package dev.workhorse.internal.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import javax.sql.DataSource;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.ReadOnlyTransactionException;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.PostgresServer;
import dev.workhorse.testsupport.StatementCounter;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.PermissionDeniedDataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A write joins a transaction on any pool of the job database, and no other.
 */
@Tag(Kind.EXHAUSTIVE)
class SecondPoolIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private static final TestDatabase unrelated = TestDatabase.create("empty", (dataSource) -> {
	});

	private final String name = database.unique("second");

	private final Workhorse workhorse = database.builder().build();

	private final String url = database.database().jdbcUrl();

	private final DataSource second = new DriverManagerDataSource(this.url);

	@ParameterizedTest
	@CsvSource(textBlock = """
			enqueue, job where type
			batch,   job where type
			invoke,  job where type
			emit,    event where name
			pause,   queue_control where queue
			""")
	void writeCommitsAndRollsBackWithTheTransaction(String call, String rows) {
		for (int stored = 0; stored <= 1; stored++) {
			boolean rollBack = stored == 0;
			transactionOn(this.second).executeWithoutResult((status) -> {
				switch (call) {
					case "enqueue" -> enqueue();
					case "batch" -> this.workhorse.queue().enqueueAll(List.of(new EnqueueRequest(this.name, 1)));
					case "invoke" ->
						this.workhorse.conductor().invoke(this.name, 1, InvokeOptions.dedupeKey(this.name));
					case "emit" -> this.workhorse.conductor().emit(this.name, 1);
					default -> this.workhorse.jobs().pause(this.name, new Audit("ada", "test"));
				}
				if (rollBack) {
					status.setRollbackOnly();
				}
			});
			assertThat(database.count("%s = '%s'".formatted(rows, this.name))).isEqualTo(stored);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "wrapper", "address", "alias", "lazy", "lazy wrapper", "lazy routing", "wrapping driver" })
	void otherWayToTheJobDatabaseIsJoinedWithOrWithoutTheListener(String way) {
		String databaseName = database.database().name();
		DataSource source = switch (way) {
			case "wrapper" -> new DelegatingDataSource(database.dataSource());
			case "address" -> new DriverManagerDataSource(this.url.replaceFirst("//([^/]*)/", "//$1,$1/"));
			// Like a pooler's alias, the escaped name differs from the server's.
			case "alias" -> new DriverManagerDataSource(this.url.replace(databaseName,
					"%" + Integer.toHexString(databaseName.charAt(0)) + databaseName.substring(1)));
			case "lazy" -> lazy(this.second);
			case "lazy wrapper" -> lazy(database.countStatements().dataSource());
			case "lazy routing" -> lazy(routing(() -> "jobs", Map.of("jobs", this.second)));
			default -> lazy(new DriverManagerDataSource("jdbc:tc:postgresql:17:///") {

				@Override
				public Connection getConnection() throws SQLException {
					return database.database().newConnection();
				}

			});
		};
		assertThat(survivesRollback(transactionOn(source))).isFalse();
		assertThat(survivesRollback(new TransactionTemplate(new JdbcTransactionManager(source)))).isFalse();
	}

	@Test
	void routingDataSourceIsJoinedOnlyWhileItLeadsToTheJobDatabase() {
		String[] tenant = { "jobs" };
		TransactionTemplate routed = transactionOn(
				lazy(routing(() -> tenant[0], Map.of("jobs", this.second, "other", unrelated.dataSource()))));
		assertThat(survivesRollback(routed)).isFalse();
		tenant[0] = "other";
		assertThat(survivesRollback(routed)).isTrue();
		tenant[0] = "none";
		assertThat(survivesRollback(routed)).isTrue();
	}

	@Test
	void readOnlyPoolsAreLeftAlone() {
		DataSource byPool = database.database().newDataSource((pool) -> pool.setReadOnly(true));
		DataSource bySession = new DriverManagerDataSource(
				this.url + "&options=-c%20default_transaction_read_only%3Don");
		assertThat(survivesRollback(transactionOn(byPool))).isTrue();
		assertThat(survivesRollback(transactionOn(bySession))).isTrue();
	}

	@Test
	void standbyAndDatabaseOfTheSameNameOnAnotherServerAreLeftAlone() {
		try (OwnPostgresServer primary = PostgresServer.startOwn(Map.of("fsync", "off"))) {
			Workhorse jobs = Workhorse.builder(new DriverManagerDataSource(primary.server().jdbcUrl())).build();
			jobs.prepareSchema();
			try (OwnPostgresServer copy = primary.startStandby()) {
				StatementCounter counter = StatementCounter.on(new DriverManagerDataSource(copy.server().jdbcUrl()));
				TransactionTemplate onCopy = transactionOn(counter.dataSource());
				assertThat(survivesRollback(jobs, onCopy)).isTrue();
				assertThat(counter.sql()).isEmpty();
				copy.promote();
				assertThat(survivesRollback(jobs, onCopy)).isTrue();
				counter.reset();
				assertThat(survivesRollback(jobs, onCopy)).isTrue();
				assertThat(counter.sql()).isEmpty();
			}
		}
	}

	@Test
	void unrelatedDatabaseIsAskedForItsNameOnce() {
		StatementCounter counter = StatementCounter.on(unrelated.dataSource());
		for (int i = 0; i < 3; i++) {
			assertThat(survivesRollback(transactionOn(counter.dataSource()))).isTrue();
		}
		assertThat(counter.sql()).containsExactly("select current_database()");
	}

	@Test
	void enqueueTakesOneStatementOnEitherPool() {
		StatementCounter own = database.countStatements();
		StatementCounter other = StatementCounter.on(this.second);
		Workhorse jobs = Workhorse.builder(own.dataSource()).build();
		Runnable enqueue = () -> jobs.queue().enqueue(this.name, 1);
		transactionOn(other.dataSource()).executeWithoutResult((status) -> enqueue.run());
		own.reset();
		other.reset();
		enqueue.run();
		transactionOn(own.dataSource()).executeWithoutResult((status) -> enqueue.run());
		transactionOn(other.dataSource()).executeWithoutResult((status) -> enqueue.run());
		assertThat(own.statements()).isEqualTo(2);
		assertThat(other.statements()).isOne();
	}

	@Test
	void lazyDataSourceConnectsOnlyForAWriteThatMayBeOnTheJobDatabase() {
		AtomicInteger tries = new AtomicInteger();
		for (String other : List.of(unrelated.jdbcUrl(), "jdbc:h2:mem:reports")) {
			DataSource down = refusing(other, tries);
			assertThat(survivesRollback(transactionOn(lazy(down)))).isTrue();
			assertThat(survivesRollback(transactionOn(lazy(routing(() -> "a", Map.of("a", down)))))).isTrue();
		}
		TransactionTemplate onJobs = transactionOn(lazy(refusing(this.url, tries)));
		onJobs.executeWithoutResult((status) -> this.workhorse.jobs().find(UUID.randomUUID()));
		assertThat(tries).hasValue(0);
		assertThatExceptionOfType(DataAccessResourceFailureException.class).isThrownBy(() -> survivesRollback(onJobs));
	}

	@Test
	void userWithoutGrantsCanReadAndIsToldHowToWrite() {
		String role = "r" + UUID.randomUUID().toString().replace("-", "");
		database.jdbc().execute("create role %s login password 'secret'".formatted(role));
		try {
			TransactionTemplate transaction = transactionOn(
					new DriverManagerDataSource(this.url.replaceFirst("\\?.*", ""), role, "secret"));
			UUID job = enqueue();
			transaction.executeWithoutResult((status) -> assertThat(this.workhorse.jobs().find(job)).isPresent());
			assertThatExceptionOfType(PermissionDeniedDataAccessException.class)
				.isThrownBy(() -> survivesRollback(transaction))
				.withMessageContainingAll(role, "grant that user the role of the jobs' user");
			database.jdbc().execute("grant %s to %s".formatted(database.database().username(), role));
			assertThat(survivesRollback(transaction)).isFalse();
		}
		finally {
			database.jdbc().execute("drop role " + role);
		}
	}

	@Test
	void suspendedTransactionIsNotJoined() {
		TransactionTemplate apart = transactionOn(this.second);
		transactionOn(this.second).executeWithoutResult((status) -> {
			enqueue();
			apart.setPropagationBehavior(TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
			apart.execute((none) -> enqueue());
			apart.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
			apart.execute((inner) -> enqueue());
			status.setRollbackOnly();
		});
		assertThat(jobCount()).isEqualTo(2);
	}

	@Test
	void rollbackToASavepointTakesTheJobBack() {
		TransactionTemplate nested = transactionOn(this.second);
		nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
		transactionOn(this.second).executeWithoutResult((status) -> {
			enqueue();
			assertThat(survivesRollback(nested)).isFalse();
		});
		assertThat(jobCount()).isOne();
	}

	@ParameterizedTest
	@CsvSource({ "own, second", "second, own", "second, third", "third, second" })
	void writeHasTheFateOfTheInnermostTransaction(String outerPool, String innerPool) {
		TransactionTemplate outer = transactionOn(pool(outerPool));
		TransactionTemplate inner = transactionOn(pool(innerPool));
		outer.executeWithoutResult((status) -> {
			enqueue();
			inner.executeWithoutResult((rolledBack) -> {
				assertThat(this.workhorse.jobs().find(enqueue())).isPresent();
				rolledBack.setRollbackOnly();
			});
		});
		assertThat(jobCount()).isOne();
		UUID committed = outer.execute((status) -> {
			status.setRollbackOnly();
			enqueue();
			UUID job = inner.execute((innerStatus) -> enqueue());
			enqueue();
			return job;
		});
		assertThat(this.workhorse.jobs().find(committed)).isPresent();
		assertThat(jobCount()).isEqualTo(2);
	}

	@ParameterizedTest
	@CsvSource({ "own, second", "second, own", "second, third" })
	void callbacksAfterTheInnermostTransactionCommitByThemselves(String outerPool, String innerPool) {
		transactionOn(pool(outerPool)).executeWithoutResult((status) -> {
			status.setRollbackOnly();
			enqueue();
			for (boolean rollBack : List.of(false, true)) {
				transactionOn(pool(innerPool)).executeWithoutResult((inner) -> {
					TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

						@Override
						public void afterCommit() {
							enqueue();
						}

						@Override
						public void afterCompletion(int outcome) {
							enqueue();
						}

					});
					if (rollBack) {
						inner.setRollbackOnly();
					}
				});
			}
		});
		assertThat(jobCount()).isEqualTo(3);
	}

	@ParameterizedTest
	@ValueSource(strings = { "own", "second" })
	void innerTransactionThatIsReadOnlyOrOnAnotherDatabaseIsSkipped(String outerPool) {
		TransactionTemplate readOnly = transactionOn(pool("third"));
		readOnly.setReadOnly(true);
		transactionOn(pool(outerPool)).executeWithoutResult((status) -> {
			readOnly.execute((inner) -> enqueue());
			transactionOn(unrelated.dataSource()).execute((inner) -> enqueue());
			status.setRollbackOnly();
		});
		assertThat(jobCount()).isZero();
	}

	@Test
	void adviceForAReadOnlyTransactionWorksOnASecondPool() {
		TransactionTemplate readOnly = transactionOn(database.dataSource());
		readOnly.setReadOnly(true);
		TransactionTemplate apart = transactionOn(this.second);
		apart.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		readOnly.executeWithoutResult((status) -> {
			assertThatExceptionOfType(ReadOnlyTransactionException.class).isThrownBy(this::enqueue)
				.withMessageContainingAll("REQUIRES_NEW", "a transaction manager of the job database");
			apart.execute((inner) -> enqueue());
		});
		assertThat(jobCount()).isOne();
	}

	@Test
	void jobOfAnOuterPoolIsAPrerequisiteOnlyInItsOwnTransaction() {
		transactionOn(this.second).executeWithoutResult((status) -> {
			EnqueueOptions after = EnqueueOptions.defaults().after(enqueue());
			assertThatExceptionOfType(InvalidRequestException.class)
				.isThrownBy(() -> transactionOn(database.dataSource())
					.execute((inner) -> this.workhorse.queue().enqueue(this.name, 1, after)))
				.withMessageContainingAll("uncommitted", "enqueue both jobs there");
			this.workhorse.queue().enqueue(this.name, 1, after);
		});
		assertThat(jobCount()).isEqualTo(2);
	}

	@Test
	void callsAfterAWriteSeeIt() {
		transactionOn(this.second).executeWithoutResult((status) -> {
			EnqueueOptions once = EnqueueOptions.idempotencyKey(this.name);
			UUID job = this.workhorse.queue().enqueue(this.name, 1, once);
			assertThat(this.workhorse.queue().enqueue(this.name, 1, once)).isEqualTo(job);
			assertThat(this.workhorse.jobs().find(job).orElseThrow().state()).isEqualTo(JobState.READY);
		});
		assertThat(jobCount()).isOne();
	}

	@Test
	void connectionThatIsOnlyUsedDuringAnotherTransactionIsNotJoined() {
		transactionOn(unrelated.dataSource()).executeWithoutResult((status) -> {
			new JdbcTemplate(database.database().newDataSource((pool) -> pool.setAutoCommit(false)))
				.execute("select 1");
			enqueue();
		});
		assertThat(jobCount()).isOne();
	}

	private DataSource pool(String name) {
		return switch (name) {
			case "own" -> database.dataSource();
			case "second" -> this.second;
			default -> new DriverManagerDataSource(this.url);
		};
	}

	private boolean survivesRollback(TransactionTemplate transaction) {
		return survivesRollback(this.workhorse, transaction);
	}

	private boolean survivesRollback(Workhorse jobs, TransactionTemplate transaction) {
		UUID job = transaction.execute((status) -> {
			status.setRollbackOnly();
			return jobs.queue().enqueue(this.name, 1);
		});
		return jobs.jobs().find(job).isPresent();
	}

	private UUID enqueue() {
		return this.workhorse.queue().enqueue(this.name, 1);
	}

	private long jobCount() {
		return database.count("job where type = '" + this.name + "'");
	}

	static TransactionTemplate transactionOn(DataSource dataSource) {
		JdbcTransactionManager manager = new JdbcTransactionManager(dataSource);
		manager.addListener(Workhorse.transactionListener());
		return new TransactionTemplate(manager);
	}

	private static DataSource lazy(DataSource target) {
		LazyConnectionDataSourceProxy lazy = new LazyConnectionDataSourceProxy();
		lazy.setDefaultAutoCommit(true);
		lazy.setDefaultTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
		lazy.setTargetDataSource(target);
		return lazy;
	}

	private static DataSource routing(Supplier<String> tenant, Map<Object, Object> targets) {
		AbstractRoutingDataSource routing = new AbstractRoutingDataSource() {

			@Override
			protected Object determineCurrentLookupKey() {
				return tenant.get();
			}

		};
		routing.setTargetDataSources(targets);
		routing.afterPropertiesSet();
		return routing;
	}

	private static DataSource refusing(String url, AtomicInteger tries) {
		return new DriverManagerDataSource(url) {

			@Override
			public Connection getConnection() throws SQLException {
				throw new SQLException("Refused try " + tries.incrementAndGet());
			}

		};
	}

}
