package dev.workhorse.autoconfigure.internal.connection;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Idempotency;
import dev.workhorse.RetryPolicy;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.PostgresServer;
import dev.workhorse.testsupport.TcpProxy;
import dev.workhorse.testsupport.TestDatabase;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests failovers in which nobody closes the old connections, with the pools that the
 * starter creates and no timeout in the URL.
 */
@Tag(Kind.PROCESS)
class SilentFailoverIntegrationTests {

	private static final int ORDERS = 300;

	/** The default in the nightly build. */
	private static final Duration LEASE = Duration.ofSeconds(TestSize.of(6, 30));

	private final List<AutoCloseable> toClose = new ArrayList<>();

	@AfterEach
	void closeAll() throws Exception {
		for (int i = this.toClose.size() - 1; i >= 0; i--) {
			this.toClose.get(i).close();
		}
	}

	@Test
	void twoNodesGoOnAndBookEachOrderOnce() {
		OwnPostgresServer primary = closeLater(PostgresServer.startOwn(Map.of("fsync", "off")));
		OwnPostgresServer standby = closeLater(primary.startStandby());
		HikariDataSource direct = pool(primary.jdbcUrlOfPrimary(standby));
		JdbcTemplate jdbc = new JdbcTemplate(direct);
		Workhorse caller = Workhorse.builder(direct).build();
		caller.prepareSchema();
		jdbc.execute("create table booking (number integer)");
		jdbc.execute("alter system set synchronous_standby_names = '*'");
		jdbc.execute("select pg_reload_conf()");
		TcpProxy proxy = closeLater(TcpProxy.inFrontOf(primary.server().jdbcUrl("postgres")));
		String url = proxy.jdbcUrl(primary.server().jdbcUrl("postgres"));
		AtomicInteger ticks = new AtomicInteger();
		startNode(url, ticks);
		startNode(url, ticks);
		closeLater(proxy::cutDropped);
		enqueueOrders(caller, ORDERS / 2);
		Polling.await("bookings").until(() -> count(jdbc, "booking") > ORDERS / 10);

		proxy.drop();
		primary.kill();
		proxy.leadTo(standby.server().jdbcUrl("postgres"));
		standby.promote();
		direct.getHikariPoolMXBean().softEvictConnections();

		int ticksBefore = ticks.get();
		enqueueOrders(caller, ORDERS);
		Polling.await("occurrences").until(() -> ticks.get() > ticksBefore + 2);
		Polling.await("the last job")
			.until(() -> count(jdbc, "workhorse.job_run where queue = 'orders'"), (left) -> left == 0);
		assertThat(jdbc.queryForList("select number from booking order by number", Integer.class))
			.isEqualTo(IntStream.range(0, ORDERS).boxed().toList());
	}

	@Test
	void workerConnectsAlthoughItsLoginOnAFrozenServerHangs() throws Exception {
		TestDatabase database = closeLater(TestJobStore.migratedDatabase());
		TcpProxy proxy = closeLater(TcpProxy.inFrontOf(database.jdbcUrl()));
		ServerSocket frozen = closeLater(new ServerSocket(0, 10, InetAddress.getLoopbackAddress()));
		proxy.leadTo("//localhost:%s/".formatted(frozen.getLocalPort()));
		// The driver limits only its wait for the answer to an SSL request.
		HikariDataSource application = pool(proxy.jdbcUrl(database.jdbcUrl()) + "&sslmode=disable");
		JdbcTemplate worker = new JdbcTemplate(workerPool(application));
		CompletableFuture<String> limit = CompletableFuture.supplyAsync(() -> Polling.await("a connection")
			.ignoreExceptions()
			.until(() -> worker.queryForObject("show idle_in_transaction_session_timeout", String.class),
					(answer) -> true));
		closeLater(frozen.accept());
		proxy.leadTo(database.jdbcUrl());
		assertThat(limit.join()).isEqualTo("40s");
		assertThat(application.getDataSource()).isNull();
		assertThat(
				new JdbcTemplate(application).queryForObject("show idle_in_transaction_session_timeout", String.class))
			.isEqualTo("0");
	}

	private void startNode(String url, AtomicInteger ticks) {
		HikariDataSource application = pool(url);
		JdbcTemplate jdbc = new JdbcTemplate(application);
		Workhorse node = Workhorse.builder(application)
			.workerDataSource(workerPool(application))
			.lease(LEASE)
			.workOn("orders", 10)
			.ordered("orders")
			.handler(HandlerDefinition.of("book", Integer.class, (number, job) -> {
				jdbc.execute("select pg_sleep(0.1)");
				return jdbc.update("insert into booking values (?)", number);
			}).inTransaction().retryPolicy(RetryPolicy.fixed(Duration.ofSeconds(1))))
			.handler(HandlerDefinition.of("tick", Void.class, (payload, job) -> ticks.incrementAndGet())
				.recurring(Recurrence.cron("* * * * * *")))
			.build();
		node.start();
		closeLater(() -> node.stop(Duration.ZERO));
	}

	private static void enqueueOrders(Workhorse caller, int count) {
		caller.queue()
			.enqueueAll(IntStream.range(0, count)
				.mapToObj((number) -> new EnqueueRequest("book", number,
						EnqueueOptions.idempotency(Idempotency.key("order-" + number))
							.queue("orders")
							.concurrencyKey("customer-" + number % 15)))
				.toList());
	}

	private static int count(JdbcTemplate jdbc, String rows) {
		return jdbc.queryForObject("select count(*) from " + rows, Integer.class);
	}

	private HikariDataSource pool(String url) {
		HikariDataSource pool = closeLater(new HikariDataSource());
		pool.setJdbcUrl(url);
		return pool;
	}

	private DataSource workerPool(DataSource application) {
		return closeLater(WorkerConnections.of(application, WorkerConnectionsIntegrationTests.worker(true, 5)))
			.dataSource();
	}

	private <T extends AutoCloseable> T closeLater(T closeable) {
		this.toClose.add(closeable);
		return closeable;
	}

}
