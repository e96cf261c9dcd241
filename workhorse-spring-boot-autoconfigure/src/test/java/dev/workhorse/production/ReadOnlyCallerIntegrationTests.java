package dev.workhorse.production;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import javax.sql.DataSource;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.ReadOnlyTransactionException;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.LiveKey;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.PostgresServer;
import dev.workhorse.testsupport.StatementCounter;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tries keys, results and bulk actions from a caller whose connection leads to a replica
 * that has no jobs.
 */
@Tag(Kind.PROCESS)
class ReadOnlyCallerIntegrationTests {

	private static final Audit AUDIT = new Audit("test", "standby");

	@AutoClose
	private static final ProductionNode node = new ProductionNode();

	private static final ThreadLocal<DataSource> route = new ThreadLocal<>();

	private final DataSource primary = ReplicatedDatabase.connect(node.database.primary);

	private final DataSource standby = ReplicatedDatabase.connect(node.database.standby);

	@AfterEach
	void forgetRoute() {
		route.remove();
	}

	@Test
	void lookupsStayOnTheReplicaAndChangesAreRefused() {
		Conductor conductor = node.bean(Conductor.class);
		RecurringJobs schedules = node.bean(RecurringJobs.class);
		UUID keyed = node.queue.enqueue("unhandled", 1, EnqueueOptions.idempotencyKey("click"));
		conductor.invoke("unhandled", 1, InvokeOptions.latest("product"));
		schedules.put("yearly", "unhandled", 1, Recurrence.cron("@yearly"));
		LiveKey key = node.jobs.find(keyed).orElseThrow().key();
		node.onStandby(() -> {
			assertThat(node.jobs.find(keyed)).isEmpty();
			assertThat(node.jobs.findKeys(key.scope(), "click")).isEmpty();
			assertThat(conductor.findUnfinished("unhandled", InvokeOptions.latest("product"))).isEmpty();
			assertThat(schedules.find("yearly")).isEmpty();
			assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> node.workflows.progress(keyed));
			assertRefused(() -> node.queue.enqueue("unhandled", 1, EnqueueOptions.idempotencyKey("click")));
			assertRefused(() -> node.jobs.releaseDigest(key.scope(), key.digest(), AUDIT));
			assertRefused(() -> schedules.resume("yearly"));
			assertRefused(() -> conductor.cancel("unhandled", InvokeOptions.latest("product"), AUDIT));
		});
	}

	@Test
	void firstLookupOfAKeyNeedsNoPrimary() {
		DataSource unreachable = new DelegatingDataSource(this.primary) {

			@Override
			public Connection getConnection() throws SQLException {
				throw new SQLException("The primary is down", "08001");
			}

		};
		DataSource routing = routing(unreachable);
		Workhorse client = Workhorse.builder(routing).build();
		TransactionTemplate readOnly = new TransactionTemplate(new JdbcTransactionManager(routing));
		readOnly.setReadOnly(true);
		route.set(this.standby);
		readOnly.executeWithoutResult((status) -> {
			assertThat(client.conductor().findUnfinished("unhandled", InvokeOptions.latest("product"))).isEmpty();
			assertThat(client.jobs().stream(JobSearch.all().matching("product"))).isEmpty();
		});
	}

	@Test
	void waitForAResultIsRefused() {
		UUID id = node.write("acme", () -> node.queue.enqueue("entry.add", "done"));
		assertThat(node.workflows.await(id, String.class, Polling.TIMEOUT)).isEqualTo("done");
		node.onStandby(() -> assertThatIllegalStateException()
			.isThrownBy(() -> node.workflows.await(id, String.class, Polling.TIMEOUT))
			.withMessageEndingWith("wait after it has ended"));
	}

	@Test
	void dryRunLagsAndBulkActionsAreRefused() {
		UUID failed = node.queue.enqueue("entry.find", "no number", EnqueueOptions.defaults().maxAttempts(1));
		TestJobStore.awaitState(node.context, failed, JobState.FAILED);
		UUID group = node.workflows
			.enqueueGroup(new EnqueueRequest("unhandled", 1), List.of(new EnqueueRequest("unhandled", 2)))
			.jobId();
		JobSearch search = JobSearch.all().among(List.of(failed));
		UUID prepared = node.jobs.prepareBulk(BulkAction.retry(), search).id();
		node.onStandby(() -> {
			assertThat(node.jobs.retryAll(DeadLetterFilter.all(), "request", AUDIT, true)).isZero();
			assertRefused(() -> node.jobs.retryAll(DeadLetterFilter.all(), "request", AUDIT, false));
			assertRefused(() -> node.jobs.retry(failed, "request", AUDIT));
			assertRefused(() -> node.jobs.redrive(failed, "request", AUDIT));
			assertRefused(() -> node.jobs.prepareBulk(BulkAction.cancel(), search));
			assertRefused(() -> node.jobs.completeBulk(prepared, AUDIT));
			assertRefused(() -> node.jobs.erase(search, AUDIT));
			assertRefused(() -> node.jobs.purge("default", AUDIT));
			assertRefused(() -> node.workflows.cancelMembers(group, AUDIT));
		});
		assertThat(node.write(() -> node.jobs.dismissAll(DeadLetterFilter.all(), AUDIT, false))).isOne();
	}

	@Test
	void roleThatCannotIdentifyServersStillGetsTheResultFromThePrimary() {
		UUID id = finishedJob();
		Workhorse client = routedClient(
				new DriverManagerDataSource(node.database.primary.server().jdbcUrl(), "reader", "reader"));
		route.set(new DriverManagerDataSource(node.database.standby.server().jdbcUrl(), "reader", "reader"));
		assertThat(client.workflows().await(id, String.class, Duration.ofMillis(1))).isEqualTo("routed");
	}

	@Test
	void routingByAThreadLocalNeedsNoTransaction() {
		UUID id = finishedJob();
		Workhorse client = routedClient(this.primary);
		route.set(this.standby);
		assertThat(client.workflows().await(id, String.class, Duration.ofMillis(1))).isEqualTo("routed");
	}

	@Test
	void oneUrlCanLeadToBothServers() {
		UUID id = finishedJob();
		Workhorse client = routedClient(eitherServer("primary"));
		route.set(eitherServer("secondary"));
		assertThat(client.jobs().list(JobFilter.all(), null, 1).items()).isEmpty();
		assertThat(client.workflows().await(id, String.class, Duration.ofMillis(1))).isEqualTo("routed");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void nodeWithOneServerSendsOnlyItsQueryOnItsOwnConnection(boolean onlyStandby) {
		List<Thread> senders = new CopyOnWriteArrayList<>();
		DataSource counted = routing(StatementCounter
			.on((onlyStandby) ? this.standby : this.primary, (sql) -> senders.add(Thread.currentThread()))
			.dataSource());
		RecurringJobs schedules = Workhorse.builder(counted).build().recurringJobs();
		assertThat(schedules.resume("none")).isFalse();
		senders.clear();
		TransactionTemplate readOnly = new TransactionTemplate(new JdbcTransactionManager(counted));
		readOnly.setReadOnly(true);
		readOnly.executeWithoutResult((status) -> assertThat(schedules.resume("none")).isFalse());
		assertThat(senders).containsExactly(Thread.currentThread());
	}

	private Workhorse routedClient(DataSource usual) {
		return Workhorse.builder(routing(usual)).build();
	}

	private DataSource routing(DataSource usual) {
		return new AbstractRoutingDataSource() {

			@Override
			protected DataSource determineTargetDataSource() {
				return Objects.requireNonNullElse(determineCurrentLookupKey(), usual);
			}

			@Override
			protected DataSource determineCurrentLookupKey() {
				return route.get();
			}

		};
	}

	private static DataSource eitherServer(String type) {
		PostgresServer server = node.database.primary.server();
		String url = node.database.primary.jdbcUrlOfPrimary(node.database.standby).replaceFirst("\\?.*", "");
		DriverManagerDataSource dataSource = new DriverManagerDataSource(url, server.username(), server.password());
		Properties properties = new Properties();
		properties.setProperty("targetServerType", type);
		dataSource.setConnectionProperties(properties);
		return dataSource;
	}

	private static UUID finishedJob() {
		UUID id = node.write("acme", () -> node.queue.enqueue("entry.add", "routed"));
		TestJobStore.awaitFinished(node.context, id);
		return id;
	}

	private static void assertRefused(ThrowingCallable call) {
		assertThatExceptionOfType(ReadOnlyTransactionException.class).isThrownBy(call);
	}

}
