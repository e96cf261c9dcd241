package dev.workhorse.autoconfigure.internal.connection;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import dev.workhorse.internal.loop.HandlerInterrupts;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.aop.scope.ScopedObject;
import org.springframework.core.task.VirtualThreadTaskExecutor;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.datasource.lookup.IsolationLevelDataSourceRouter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.withSettings;

@EnabledForJreRange(min = JRE.JAVA_21)
class PoolWatchdogTests {

	private final HandlerInterrupts interrupts = new HandlerInterrupts();

	private final PoolWatchdog watchdog = new PoolWatchdog(this.interrupts);

	private final HikariPoolMXBean counts = mock();

	private final HikariDataSource pool = new HikariDataSource() {

		@Override
		public HikariPoolMXBean getHikariPoolMXBean() {
			return PoolWatchdogTests.this.counts;
		}

	};

	@BeforeEach
	void handOverAConnectionAfterAnInterrupt() {
		assumeTrue(PoolWatchdog.isAffectedHikariVersion(PoolWatchdog.hikariVersion()), "needs HikariCP 7.1");
		this.interrupts.interrupt(Thread.currentThread());
		Thread.interrupted();
		given(this.counts.getThreadsAwaitingConnection()).willReturn(1);
		given(this.counts.getIdleConnections()).willReturn(1);
	}

	@Test
	void stuckPoolIsFoundBehindAProxyAndARouter() throws InterruptedException {
		AbstractRoutingDataSource router = new IsolationLevelDataSourceRouter();
		router.setTargetDataSources(Map.of("ISOLATION_SERIALIZABLE", this.pool));
		router.afterPropertiesSet();
		this.watchdog.postProcessAfterInitialization(new DelegatingDataSource(router), "reports");
		checkWhileAllCarriersAreBusy();
		then(this.counts).should().softEvictConnections();
	}

	@Test
	void poolKeepsItsConnectionsWhileVirtualThreadsRun() throws InterruptedException {
		given(this.counts.getIdleConnections())
			.willAnswer((call) -> new VirtualThreadTaskExecutor().submit(() -> 1).get());
		this.watchdog.watch(this.pool);
		this.watchdog.evictFromStuckPools();
		then(this.counts).should(never()).softEvictConnections();
	}

	@Test
	void poolKeepsItsConnectionsIfTheHandoverIsOnlyLate() throws InterruptedException {
		given(this.counts.getIdleConnections()).willReturn(1, 1, 0);
		this.watchdog.watch(this.pool);
		checkWhileAllCarriersAreBusy();
		then(this.counts).should(never()).softEvictConnections();
	}

	@Test
	void poolKeepsItsConnectionsWhileHandlersComputeLongAfterTheLastInterrupt() throws InterruptedException {
		NodeClock.advance(Duration.ofMinutes(1));
		this.watchdog.watch(this.pool);
		checkWhileAllCarriersAreBusy();
		then(this.counts).should(never()).softEvictConnections();
	}

	@Test
	void onlyTheVersionThatSpinsIsWatched() {
		assertThat(PoolWatchdog.hikariVersion()).matches("\\d+\\.\\d+\\.\\d+");
		assertThat(List.of("6.3.3", "7.0.2", "7.1.0", "7.10.0")).filteredOn(PoolWatchdog::isAffectedHikariVersion)
			.containsExactly("7.1.0");
		assertThat(PoolWatchdog.isAffectedHikariVersion(null)).isTrue();
	}

	@Test
	void poolKeepsItsConnectionsIfNobodyWaits() throws InterruptedException {
		given(this.counts.getThreadsAwaitingConnection()).willReturn(0);
		this.watchdog.watch(this.pool);
		checkWhileAllCarriersAreBusy();
		then(this.counts).should(never()).softEvictConnections();
	}

	@ParameterizedTest
	@CsvSource({ "jdbc:h2:reports, 0, 0", "jdbc:h2:mem:reports, 60000, 0", "jdbc:sqlite::memory:, 60000, 0",
			"jdbc:mysql:///reports, 60000, 1", "jdbc:postgresql:reports, 0, 1" })
	void connectionsThatMayKeepAnInMemoryDatabaseAliveAreKept(String url, long maxLifetime, int evictions)
			throws InterruptedException {
		this.pool.setJdbcUrl(url);
		this.pool.setMaxLifetime(maxLifetime);
		this.watchdog.watch(this.pool);
		checkWhileAllCarriersAreBusy();
		then(this.counts).should(times(evictions)).softEvictConnections();
	}

	@Test
	void scopedProxyIsNotAskedForItsTarget() {
		DataSource scoped = mock(DataSource.class, withSettings().extraInterfaces(ScopedObject.class));
		this.watchdog.postProcessAfterInitialization(scoped, "tenant");
		then(scoped).shouldHaveNoInteractions();
	}

	@Test
	void routerWithoutTargetsIsAccepted() {
		DataSource router = new IsolationLevelDataSourceRouter();
		assertThat(this.watchdog.postProcessAfterInitialization(router, "tenants")).isSameAs(router);
	}

	private void checkWhileAllCarriersAreBusy() throws InterruptedException {
		int carriers = Runtime.getRuntime().availableProcessors();
		AtomicInteger busy = new AtomicInteger();
		AtomicBoolean checked = new AtomicBoolean();
		try {
			for (int i = 0; i < carriers; i++) {
				new VirtualThreadTaskExecutor().execute(() -> {
					busy.incrementAndGet();
					while (!checked.get()) {
						Thread.onSpinWait();
					}
				});
			}
			Polling.await("busy carriers").until(() -> busy.get() == carriers);
			this.watchdog.evictFromStuckPools();
		}
		finally {
			checked.set(true);
		}
	}

}
