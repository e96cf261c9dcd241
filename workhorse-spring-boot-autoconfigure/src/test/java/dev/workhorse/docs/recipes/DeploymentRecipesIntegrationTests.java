package dev.workhorse.docs.recipes;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.stream.Stream;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.Queue;
import dev.workhorse.docs.recipes.RecipeShop.SendMail;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.schema.JobSchema;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.PgBouncer;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.PostgresServer;
import dev.workhorse.testsupport.ReleasedFiles;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Follows the pages on deploying an application.
 */
@Tag(Kind.PROCESS)
class DeploymentRecipesIntegrationTests {

	private static final SendMail MAIL = new SendMail(7, "confirmation");

	private static final Recipe COMMAND = Recipe.of("configuration.md", "Run a one-off command");

	@AutoClose
	private static final OwnPostgresServer server = PostgresServer.startOwn();

	private final ShopDatabase database = new ShopDatabase(server.server());

	private final Workhorse client = this.database.client();

	@TempDir
	private Path directory;

	private ShopDeployment shop;

	@BeforeEach
	void createDeployment() {
		this.shop = new ShopDeployment(this.directory);
	}

	@Test
	void listedSettingsAreEnoughToGoLive() throws Exception {
		String settings = Recipe.ofPage("README.md").block("properties");
		this.shop.configure(this.database.jdbcUrl(), settings, "spring.main.sources=dev.workhorse.docs.PageSecurity",
				"spring.security.user.password=secret", "spring.security.user.roles=OPS");
		try (ChildJvm node = this.shop.startNode()) {
			UUID mail = this.client.queue().enqueue(MAIL);
			ShopDatabase.await(this.client, mail, JobState.SUCCEEDED);
			assertThatATimeoutEndsItsStatement();
			Browser browser = new Browser(node);
			List<String> probes = Recipe.of("observability.md", "Probe a node").findAll("`(/actuator/health/\\w+)`");
			assertThat(probes).hasSize(2)
				.allSatisfy((probe) -> assertThat(browser.get(probe).statusCode()).isEqualTo(200));
			String job = "/actuator/workhorse/jobs/" + mail;
			assertThat(browser.get(job).statusCode()).isEqualTo(302);
			assertThat(browser.get("/actuator/prometheus").statusCode()).isEqualTo(302);
			browser.signIn();
			assertThat(browser.get(job).body()).contains("confirmation");
			assertThat(browser.get("/actuator/prometheus").body()).contains("workhorse_");
			assertThat(browser.get("/actuator/workhorse/issues").statusCode()).isEqualTo(200);
			assertThat(browser.get("/actuator/workhorse/go-live").body())
				.contains("{\"name\":\"metrics\",\"status\":\"met\"")
				.doesNotContain("null", "unknown");
			assertThat(node.lines()).noneMatch((line) -> line.matches(".* (WARN|ERROR) .*workhorse\\.setup.*"));
			node.terminate();
			assertThat(node.exitCode()).isEqualTo(143);
		}
	}

	// This is the most that Workhorse asks of its role.
	private void assertThatATimeoutEndsItsStatement() {
		ShopDatabase.await(this.client, this.client.queue().enqueue("slow-query", 1), JobState.FAILED);
		Polling.await("the end of the statement")
			.until(() -> column("select query from pg_stat_activity where wait_event = 'PgSleep'").isEmpty());
	}

	@Test
	void initContainerUpgradesTheSchemaAndExits() throws IOException {
		Path release = ReleasedFiles.data().resolve("0.5.0");
		this.database.jdbc().execute(Files.readString(release.resolve("schema.sql")));
		this.database.jdbc().execute(Files.readString(release.resolve("data.sql")));
		this.database.jdbc().execute("update workhorse.worker set alive_until = least(alive_until, now())");
		String jobs = "select concat(id, state) from workhorse.job left join workhorse.job_run on job_id = id order by id";
		List<String> before = column(jobs);
		Recipe recipe = Recipe.of("schema.md", "Upgrade before the rollout");
		this.shop
			.configure(this.database.jdbcUrl(), recipe.inline("workhorse.schema.mode"),
					"spring.main.lazy-initialization=true")
			.run(recipe.block("bash"));
		assertThat(column("select workhorse.schema_version()")).containsExactly("" + JobSchema.VERSION);
		assertThat(column(jobs)).isNotEmpty().isEqualTo(before);
	}

	@Test
	void trainingRunNeedsNoDatabase() {
		this.shop.configure(this.database.jdbcUrl("absent"))
			.run(Recipe.of("schema.md", "Start without a database").block("bash"));
		assertThat(this.directory.resolve("shop.jsa")).isNotEmptyFile();
	}

	@ParameterizedTest
	@ValueSource(strings = { "jdbc:postgresql://${DB_HOST}/${DB_NAME}",
			"jdbc:postgresql://${DB_HOST}:${DB_PORT}/${DB_NAME}" })
	void trainingRunNeedsNoValuesForThePlaceholdersOfItsUrl(String url) {
		// The archive is slow to write, and does not depend on the URL.
		String command = Recipe.of("schema.md", "Start without a database").block("bash");
		this.shop.configure(url).run(command.replace("-XX:ArchiveClassesAtExit=shop.jsa ", ""));
	}

	@Test
	void applicationCreatesItsTablesOnAzureAfterOneGrant() {
		this.database.imitateAzure();
		assertThatException().isThrownBy(this.database::addClutter)
			.withStackTraceContaining("permission denied for schema public");
		this.database.grantAsOnAzure();
		this.database.addClutter();
		this.database.assertThatItHasTheClutter("shop");
	}

	@Test
	void commandEnqueuesTakesNoJobAndExits() {
		assertThat(resend(COMMAND.block("bash"))).doesNotContainPattern("started on port [1-9]");
		assertThatTheCommandHasOnlyEnqueued();
	}

	@Test
	void commandRunsOnNetty() {
		this.shop.useWebFlux();
		String command = COMMAND.block("bash")
			.replace(COMMAND.inline("--server.port=-1"), COMMAND.inline("--server.port=0"));
		assertThat(resend(command)).containsOnlyOnce("Netty started on port");
		assertThatTheCommandHasOnlyEnqueued();
	}

	private String resend(String command) {
		this.database.addClutter();
		this.client.prepareSchema();
		this.client.queue().enqueue(MAIL);
		return this.shop.configure(this.database.jdbcUrl(), "management.server.port=0").run(command);
	}

	private void assertThatTheCommandHasOnlyEnqueued() {
		assertThat(column("""
				select concat(payload ->> 'orderId', ' ', state)
				from workhorse.job join workhorse.job_run on job_id = id""")).containsExactlyInAnyOrder("7 ready",
				"42 ready");
		assertThat(column("select id from workhorse.worker")).isEmpty();
	}

	@Test
	void flywayTakesOverTheSchemaWithItsJobs() throws IOException {
		this.client.prepareSchema();
		UUID waiting = this.client.queue().enqueue(MAIL);
		// in place of the page's first command, which needs a Maven project
		ShopJar.writeLibrary(Queue.class, this.directory.resolve("target/workhorse/workhorse-core.jar"));
		Files.createDirectories(this.directory.resolve("src/main/resources/db/migration"));
		this.shop.run(Recipe.of("schema.md", "1. Write the migration").blocks("bash").get(0).split("\n", 2)[1]);
		this.shop.configure(this.database.jdbcUrl(),
				Recipe.of("schema.md", "2. Let Workhorse check the schema only").block("properties"));
		try (ChildJvm node = this.shop.startNode()) {
			node.awaitLine("Successfully applied 1 migration");
			ShopDatabase.await(this.client, waiting, JobState.SUCCEEDED);
		}
	}

	@Test
	@EnabledIf(value = "dev.workhorse.testsupport.PgBouncer#isInstalled", disabledReason = "There is no PgBouncer")
	void secondServiceRunsBehindPgBouncerWithARoleForItsWorker() throws SQLException {
		this.database.addClutter();
		Recipe recipe = Recipe.of("database.md", "Give the worker its planner settings");
		this.database.signIn("admin", "shop").execute(recipe.block("sql"));
		String schema = Recipe.of("database.md", "Run two services on one database").block("properties");
		try (PgBouncer pooler = PgBouncer.inFrontOf(this.database.jdbcUrl(),
				Map.of("shop", "secret", "shop_worker", "secret"))) {
			this.shop.configure(pooler.jdbcUrl(), schema,
					recipe.block("properties").replace("jdbc:postgresql://pgbouncer:6432/shop", pooler.jdbcUrl()),
					"spring.main.sources=dev.workhorse.docs.WorkerPoolConfiguration");
			try (ChildJvm node = this.shop.startNode()) {
				node.awaitLine("Polling for new jobs");
				Workhorse billing = Workhorse.builder(this.database.jdbc().getDataSource())
					.schema("billing_jobs")
					.build();
				ShopDatabase.await(billing, billing.queue().enqueue(MAIL), JobState.SUCCEEDED);
				assertThat(column("select usename from pg_stat_activity")).contains("shop_worker");
			}
			assertThatAnAbandonedStatementEnds(pooler);
		}
	}

	private void assertThatAnAbandonedStatementEnds(PgBouncer pooler) throws SQLException {
		JdbcTemplate superuser = this.database.signIn("postgres", "shop");
		Callable<Boolean> sleeps = () -> superuser
			.queryForObject("select exists (select from pg_stat_activity where wait_event = 'PgSleep')", Boolean.class);
		try (Connection connection = DriverManager.getConnection(pooler.jdbcUrl(), "shop_worker", "secret");
				Statement statement = connection.createStatement()) {
			CompletableFuture<Void> abandoned = CompletableFuture
				.runAsync(() -> assertThatException().isThrownBy(() -> statement.execute("select pg_sleep(600)")));
			Polling.await("the statement").until(sleeps);
			connection.abort(Runnable::run);
			abandoned.join();
		}
		Polling.await("the end of the statement").until(sleeps, Boolean.FALSE::equals);
	}

	@Test
	@EnabledIf(value = "dev.workhorse.testsupport.PgBouncer#isInstalled", disabledReason = "There is no PgBouncer")
	void effectsAreStoredIfPgBouncerHasOneSessionMoreThanTheHandlersTake() {
		this.client.prepareSchema();
		CyclicBarrier inTransactions = new CyclicBarrier(4);
		HandlerDefinition charge = HandlerDefinition.of("charge", Integer.class, (order, job) -> {
			inTransactions.await();
			job.effect("charge", Integer.class, () -> order);
			return inTransactions.await();
		});
		// It has five sessions for each role.
		try (PgBouncer pooler = PgBouncer.inFrontOf(this.database.jdbcUrl(), Map.of("shop", "secret"));
				HikariDataSource handlers = pool(pooler);
				HikariDataSource worker = pool(pooler)) {
			Workhorse node = Workhorse.builder(handlers)
				.workerDataSource(worker)
				.handler(charge.inTransaction())
				.build();
			List<UUID> jobs = Stream.of(1, 2, 3, 4)
				.map((order) -> this.client.queue().enqueue("charge", order))
				.toList();
			node.start();
			try {
				assertThat(jobs).map((job) -> ShopDatabase.await(this.client, job, JobState.SUCCEEDED).errors())
					.allMatch(List::isEmpty);
			}
			finally {
				node.stop(Duration.ZERO);
			}
		}
	}

	private static HikariDataSource pool(PgBouncer pooler) {
		return DataSourceBuilder.create()
			.type(HikariDataSource.class)
			.url(pooler.jdbcUrl())
			.username("shop")
			.password("secret")
			.build();
	}

	private List<String> column(String query) {
		return this.database.jdbc().queryForList(query, String.class);
	}

	/**
	 * Keeps its session, and follows no redirect.
	 */
	private static final class Browser {

		private final HttpClient http = HttpClient.newBuilder().cookieHandler(new CookieManager()).build();

		private final URI base;

		Browser(ChildJvm node) {
			this.base = URI.create(
					node.awaitLine("Tomcat started on port").replaceFirst(".* port (\\d+) .*", "http://127.0.0.1:$1"));
		}

		HttpResponse<String> get(String path) throws Exception {
			return this.http.send(HttpRequest.newBuilder(this.base.resolve(path)).build(), BodyHandlers.ofString());
		}

		void signIn() throws Exception {
			String token = get("/login").body().replaceFirst("(?s).*name=\"_csrf\"[^>]* value=\"([^\"]+)\".*", "$1");
			this.http.send(HttpRequest.newBuilder(this.base.resolve("/login"))
				.header("Content-Type", "application/x-www-form-urlencoded")
				.POST(BodyPublishers.ofString("username=user&password=secret&_csrf=" + token))
				.build(), BodyHandlers.discarding());
		}

	}

}
