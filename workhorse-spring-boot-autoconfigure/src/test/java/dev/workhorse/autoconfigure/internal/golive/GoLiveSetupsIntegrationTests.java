package dev.workhorse.autoconfigure.internal.golive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.docs.TenantStores;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.runtime.CleanUps;
import dev.workhorse.runtime.JobStores;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.ChildJvmLaunch;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.PgBouncer;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TcpProxy;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import org.apache.commons.dbcp2.BasicDataSource;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.Driver;
import org.postgresql.ds.PGSimpleDataSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The check reads what it can in unusual set-ups, and guesses nothing.
 */
@Tag(Kind.PROCESS)
@ExtendWith(OutputCaptureExtension.class)
class GoLiveSetupsIntegrationTests {

	private static final List<String> OF_DRIVER = List.of("socket-timeout", "login-timeout", "primary");

	private static final Map<String, String> DRIVER_PROPERTIES = Map.of("socketTimeout", "30", "loginTimeout", "10",
			"targetServerType", "primary");

	private static final String IN_URL = "socketTimeout=30&loginTimeout=10&targetServerType=primary";

	@RegisterExtension
	static final OwnServer server = new OwnServer();

	private final Shop shop = server.newShop().withTransactionalHandler();

	@Test
	void driverPropertiesOfHikariCount(CapturedOutput output) {
		DRIVER_PROPERTIES.forEach((name, value) -> this.shop
			.set("spring.datasource.hikari.data-source-properties.%s=%s".formatted(name, value)));
		this.shop.run((context) -> {
			int start = output.length();
			Answer answer = Answer.of(context);
			assertThat(answer.met()).containsAll(OF_DRIVER);
			assertThat(answer.open()).isNotEmpty();
			assertThat(output.toString().substring(start)).doesNotContain("WARN", "ERROR", "Go-live");
		});
	}

	@Test
	void urlOverridesThePool() {
		this.shop.set("spring.datasource.hikari.data-source-properties.loginTimeout=10")
			.addToUrl("loginTimeout=0&targetServerType=preferPrimary");
		assertThat(this.shop.check().open()).containsAll(OF_DRIVER);
	}

	@Test
	void lazyRoutingDataSourceIsFollowedToItsPool() {
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl(this.shop.url());
			pool.setAutoCommit(false);
			pool.addDataSourceProperty("loginTimeout", 10);
			AbstractRoutingDataSource routing = new AbstractRoutingDataSource() {

				@Override
				protected Object determineCurrentLookupKey() {
					return "primary";
				}

			};
			routing.setTargetDataSources(Map.of("primary", pool));
			routing.afterPropertiesSet();
			Answer answer = use(new LazyConnectionDataSourceProxy(routing)).check();
			assertThat(answer.unknown()).isEmpty();
			assertThat(answer.met()).contains("login-timeout");
			assertThat(answer.open()).contains("socket-timeout", "primary");
			assertThat(answer.entry("pool").found()).startsWith("The pool has 10 ");
		}
	}

	private Shop use(DataSource dataSource) {
		return this.shop.with((application) -> application.withBean(DataSource.class, () -> dataSource));
	}

	@Test
	void tomcatsPoolTellsItsSizeAndItsDriverProperties() {
		this.shop.set("spring.datasource.type=org.apache.tomcat.jdbc.pool.DataSource",
				"spring.datasource.tomcat.max-active=10",
				"spring.datasource.tomcat.connection-properties=loginTimeout=10");
		Answer answer = this.shop.meet(this.shop.check(), "pool");
		assertThat(answer.unknown()).isEmpty();
		assertThat(answer.met()).contains("login-timeout");
		assertThat(answer.open()).contains("primary");
	}

	@Test
	void dbcpTellsItsSizeButOnlyTheUrl() {
		this.shop.set("spring.datasource.type=" + BasicDataSource.class.getName());
		Answer answer = this.shop.check();
		assertThat(answer.unknown()).containsExactly("login-timeout", "primary");
		assertThat(answer.entry("pool").fix()).as("with five for the worker").startsWith("Raise the pool to 25 ");
		assertThat(this.shop.addToUrl(IN_URL).meet(answer, "pool").met()).containsAll(OF_DRIVER);
	}

	@Test
	void dataSourceWithoutAPoolHasNoSize() {
		PGSimpleDataSource plain = new PGSimpleDataSource();
		plain.setUrl(this.shop.url());
		plain.setLoginTimeout(10);
		Answer answer = use(plain).check();
		assertThat(answer.unknown()).containsExactly("pool", "connections");
		assertThat(answer.met()).contains("login-timeout");
		assertThat(answer.open()).contains("primary");
	}

	@Test
	void wrappingDriverMayAddProperties() {
		this.shop.set("spring.datasource.driver-class-name=" + WrappingDriver.class.getName())
			.connectTo(this.shop.url().replace("jdbc:", WrappingDriver.PREFIX));
		assertThat(this.shop.check().unknown()).containsExactly("login-timeout", "primary");
		assertThat(this.shop.addToUrl(IN_URL).check().met()).containsAll(OF_DRIVER);
	}

	@Test
	void roleThatMayNotReadACatalogLosesOnlyItsChecks(CapturedOutput output) {
		this.shop.run((context) -> {
			this.shop.administer("revoke select on pg_roles from public");
			assertThat(Answer.of(context).unknown()).containsExactly("connections");
			assertThat(output).doesNotContain("pg_roles");
			this.shop.administer("grant select on pg_roles to public; revoke select on pg_settings from public");
			assertThat(Answer.of(context).unknown()).containsExactly("connections", "durability", "autovacuum",
					"statement-timeout");
		});
	}

	@Test
	void checkThatFailsIsUnknownAndDoesNotQuoteTheFailure() {
		AtomicBoolean broken = new AtomicBoolean();
		MeterRegistry registry = new CompositeMeterRegistry() {

			@Override
			public Set<MeterRegistry> getRegistries() {
				if (broken.get()) {
					throw new IllegalStateException(Shop.PASSWORD);
				}
				return super.getRegistries();
			}

		};
		this.shop.with((application) -> application.withBean(MeterRegistry.class, () -> registry)).run((context) -> {
			List<String> open = new ArrayList<>(Answer.of(context).open());
			assertThat(open.remove("metrics")).isTrue();
			broken.set(true);
			assertThat(Answer.of(context).unknown()).containsExactly("metrics");
			assertThat(Answer.of(context).open()).isEqualTo(open);
			broken.set(false);
		});
	}

	@Test
	void fullPoolIsCheckedThroughTheReserve() {
		this.shop.set("spring.datasource.hikari.maximum-pool-size=1")
			.run((context) -> assertThat(checkWithFullPool(context).unknown()).isEmpty());
	}

	@Test
	void fullPoolWithoutAReserveLeavesTheChecksOfTheApplication() {
		this.shop.set("spring.datasource.hikari.maximum-pool-size=1", "workhorse.worker.enabled=false")
			.run((context) -> {
				context.getBean(HikariDataSource.class).setConnectionTimeout(250);
				assertThatOnlyTheApplicationIsKnown(checkWithFullPool(context));
			});
	}

	private static Answer checkWithFullPool(ApplicationContext context) {
		try (Connection last = context.getBean(DataSource.class).getConnection()) {
			assertThat(last.isClosed()).isFalse();
			return Answer.of(context);
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static void assertThatOnlyTheApplicationIsKnown(Answer answer) {
		assertThat(answer.unknown()).containsExactly("connections", "socket-timeout", "login-timeout", "primary",
				"durability", "autovacuum", "statement-timeout");
		assertThat(answer.open()).contains("metrics");
		assertThat(answer.entry("durability").found())
			.isEqualTo("This node could not get a connection to the database.");
	}

	@Test
	void nodeThatStartsWithoutItsDatabaseIsCheckedOnceThatIsBack() {
		try (TcpProxy proxy = TcpProxy.inFrontOf(this.shop.url())) {
			proxy.refuse();
			this.shop.connectTo(proxy.jdbcUrl(this.shop.url()))
				.set("workhorse.schema.mode=none", "spring.datasource.hikari.connection-timeout=1000")
				.run((context) -> {
					assertThatOnlyTheApplicationIsKnown(Answer.of(context));
					proxy.heal();
					Polling.await("all facts").until(() -> Answer.of(context).unknown().isEmpty());
				});
		}
	}

	@Test
	void poolerHidesWhatDependsOnTheConnection() {
		Assumptions.assumeTrue(PgBouncer.isInstalled(), "There is no PgBouncer");
		try (PgBouncer pooler = PgBouncer.inFrontOf(this.shop.url(), Map.of(this.shop.name, Shop.PASSWORD))) {
			this.shop.connectTo(pooler.jdbcUrl())
				.set("spring.datasource.username=" + this.shop.name, "spring.datasource.password=" + Shop.PASSWORD);
			Answer answer = this.shop.meet(this.shop.check(), "socket-timeout");
			assertThat(answer.unknown()).containsExactly("connections", "primary");
			this.shop.set("workhorse.go-live.accept=connections,primary");
			assertThat(this.shop.check().unknown()).isEmpty();
		}
	}

	@Test
	void optionalLibrariesMayBeAbsentAndTheDefaultsOfTheDriverCount(@TempDir Path resources) throws IOException {
		Files.createDirectories(resources.resolve("org/postgresql"));
		Files.writeString(resources.resolve("org/postgresql/driverconfig.properties"), "loginTimeout=10");
		ChildJvmLaunch launch = ChildJvm.of(BareJvm.class);
		for (String library : List.of("HikariCP", "tomcat-jdbc", "micrometer-core", "spring-boot-actuator",
				"spring-boot-health", "spring-orm", "spring-web", "jakarta.persistence")) {
			launch = launch.without(library);
		}
		// The verifier loads classes, too.
		try (ChildJvm node = launch
			.jvmArgs("-XX:+UnlockDiagnosticVMOptions", "-XX:+BytecodeVerificationRemote",
					"-Xbootclasspath/a:" + resources)
			.args(this.shop.url())
			.start()) {
			assertThat(node.exitCode(Duration.ofMinutes(5))).as(() -> String.join("\n", node.lines())).isZero();
			assertThat(String.join("\n", node.lines()))
				.contains("metrics: open", "primary: open", "login-timeout: met",
						"pool: unknown: The DataSource tells no")
				.doesNotContain("could not", "probes:", "open-in-view:");
		}
	}

	@Test
	void nodeWithoutAWorkerHasNoChecksOfHandlers() {
		Answer answer = this.shop.set("workhorse.worker.enabled=false").check();
		assertThat(answer.names()).doesNotContain("pool");
		assertThat(answer.entry("connections").found()).contains("11 each");
	}

	@Test
	void eachStoreIsCheckedInItsOwnDatabaseAndOneIsLogged(CapturedOutput output) {
		Shop other = server.newShop().addToUrl(IN_URL).administer("alter role your_role set statement_timeout = '20s'");
		try (HikariDataSource north = pool(this.shop, 10); HikariDataSource south = pool(other, 11)) {
			this.shop
				.with((application) -> application.withBean(JobStores.class,
						() -> new TenantStores(Map.of("north", north, "south", south))))
				.run((context) -> {
					Answer inNorth = Answer.of(context, Map.of("store", "north"));
					assertThat(inNorth.open()).containsAll(OF_DRIVER).contains("pool");
					assertThat(inNorth.met()).contains("statement-timeout");
					Answer inSouth = Answer.of(context, Map.of("store", "south"));
					assertThat(inSouth.met()).containsAll(OF_DRIVER).contains("pool");
					assertThat(inSouth.open()).contains("statement-timeout");
					NodeClock.advance(Duration.ofMinutes(1));
					Workhorse workhorse = context.getBean(Workhorse.class);
					for (String store : List.of("south", "north")) {
						workhorse.inStore(store, () -> CleanUps.runTwice(workhorse));
					}
					assertThat(output.toString().lines().filter((line) -> line.contains("Go-live check")))
						.singleElement()
						.asString()
						.contains("Go-live check of store 'south' (check the other stores on the page): open [",
								"statement-timeout");
				});
		}
	}

	private static HikariDataSource pool(Shop shop, int size) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(shop.url());
		pool.setMaximumPoolSize(size);
		pool.setMinimumIdle(0);
		return pool;
	}

	/**
	 * Like the drivers of tracing libraries, it has a prefix of its own.
	 */
	public static class WrappingDriver extends Driver {

		static final String PREFIX = "jdbc:traced:";

		@Override
		public boolean acceptsURL(String url) {
			return url.startsWith(PREFIX);
		}

		@Override
		public Connection connect(String url, Properties properties) throws SQLException {
			return super.connect(url.replace(PREFIX, "jdbc:"), properties);
		}

	}

}
