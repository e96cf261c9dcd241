package dev.workhorse.docs.recipes;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.docs.recipes.RecipeShop.SendMail;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.PostgresServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Follows the pages on backups and moves. Each test begins with one backup of a running
 * and {@linkplain ShopDatabase#addClutter() untidy} shop, restored on the installed
 * server. A move leads to the version under test.
 */
@Tag(Kind.PROCESS)
@EnabledIf(value = "dev.workhorse.testsupport.InstalledPostgres#isInstalled", disabledReason = "There is no pg_dump")
class DataRecipesIntegrationTests {

	private static final String SHORT_LEASE = "workhorse.worker.lease=3s";

	private static final Audit AUDIT = new Audit("ada", "Must not run");

	@AutoClose
	private static OwnPostgresServer oldServer;

	@AutoClose
	private static OwnPostgresServer newServer;

	private static ShopDeployment shop;

	private static UUID running;

	private static UUID waiting;

	private static UUID keyed;

	private ShopDatabase database;

	@BeforeAll
	static void backUpARunningShop(@TempDir Path directory) {
		oldServer = PostgresServer.startInstalled(Map.of("wal_level", "logical"));
		newServer = PostgresServer.startOwn(Map.of("wal_receiver_status_interval", "1"));
		ShopDatabase production = new ShopDatabase(oldServer.server());
		production.addClutter();
		shop = new ShopDeployment(directory);
		shop.export("PGHOST", "localhost");
		shop.export("PGPORT", "" + production.port());
		shop.export("PGUSER", "shop");
		shop.configure(production.jdbcUrl(), SHORT_LEASE, "shop.endless-export=true",
				"workhorse.worker.queues.default.concurrency=1");
		try (ChildJvm node = shop.startNode()) {
			Workhorse client = production.client();
			keyed = enqueueWithKey(client);
			ShopDatabase.await(client, keyed, JobState.SUCCEEDED);
			cancelANewJob(client);
			running = client.queue().enqueue("export", 1);
			ShopDatabase.await(client, running, JobState.RUNNING);
			waiting = client.queue().enqueue(new SendMail(2, "confirmation"));
			client.conductor().emit("order.paid", 1);
			client.recurringJobs().put("report-7", new SendMail(7, "report"), Recurrence.every(Duration.ofHours(1)));
			shop.run(Recipe.of("retention.md", "Back up your jobs").block("bash"));
			assertThat(node.isAlive()).isTrue();
		}
	}

	@BeforeEach
	void restore() {
		this.database = new ShopDatabase(oldServer.server());
		shop.run(Recipe.of("retention.md", "Restore a backup").inline("pg_restore"));
	}

	@Test
	void restoredJobsRunUnlessTheyAreCancelledFirst() {
		String noWorker = Recipe.of("retention.md", "Restore a backup").inline("workhorse.worker");
		Workhorse client = this.database.client();
		try (ShopNode node = new ShopNode(this.database.jdbcUrl(), noWorker)) {
			client.jobs().cancel(waiting, AUDIT);
			assertThat(node.linesContaining("Working on queues")).isEmpty();
		}
		assertThatTheShopGoesOn(this.database.jdbcUrl(), client, JobState.CANCELLED);
		this.database.assertThatItHasTheClutter("shop");
	}

	@Test
	void revokeClosesWhatDefaultPrivilegesHaveOpened() {
		String revoke = Recipe.of("../learning/events.md", "Let another role emit").inline("revoke");
		assertThatReaderEmitsUntil(() -> this.database.jdbc().execute(revoke));
	}

	@Test
	void firstNodeClosesWhatARestoreWithoutPrivilegesHasOpened() {
		Recipe recipe = Recipe.of("retention.md", "Restore a backup");
		this.database = new ShopDatabase(oldServer.server());
		shop.run(recipe.inline("pg_restore") + " " + recipe.inline("--no-acl"));
		this.database.signIn("postgres", "shop").execute("grant pg_read_all_data to reader");
		assertThatReaderEmitsUntil(
				() -> new ShopNode(this.database.jdbcUrl(), recipe.inline("workhorse.worker")).close());
	}

	private void assertThatReaderEmitsUntil(Runnable closing) {
		String emit = "select workhorse.emit('order.paid', '1')";
		JdbcTemplate reader = this.database.signIn("reader", "shop");
		reader.execute(emit);
		closing.run();
		assertThatException().isThrownBy(() -> reader.execute(emit))
			.withStackTraceContaining("permission denied for function emit");
		this.database.jdbc().execute(emit);
	}

	@Test
	void nothingOfProductionRunsInStaging() {
		this.database.jdbc().execute("""
				insert into workhorse.subscription (event, type, queue, options, declared_at)
				values ('migrated', 'reindex', 'default', '{}', now())""");
		this.database.jdbc().execute(Recipe.of("retention.md", "Copy production to staging").block("sql"));
		// as a migration does, before any node has declared its subscriptions
		this.database.jdbc().execute("begin; select workhorse.emit('migrated', '1'); rollback");
		try (ShopNode node = new ShopNode(this.database.jdbcUrl(), "workhorse.keys.pepper=staging")) {
			Workhorse client = Workhorse.builder(this.database.jdbc().getDataSource()).pepper("staging").build();
			UUID own = enqueueWithKey(client);
			ShopDatabase.await(client, own, JobState.SUCCEEDED);
			assertThat(this.database.jdbc()
				.queryForList("select id from workhorse.job union all select id from workhorse.event", UUID.class))
				.containsExactly(own);
			assertThat(client.recurringJobs().find("report-7")).isEmpty();
			assertThat(node.linesContaining("ERROR ")).isEmpty();
		}
	}

	@Test
	void dataAloneFillsANewSchema() {
		this.database.signIn("admin", "postgres").execute("create database shop_copy owner shop");
		try {
			Workhorse copy = Workhorse.builder(this.database.signIn("shop", "shop_copy").getDataSource()).build();
			copy.prepareSchema();
			this.database.signIn("shop", "shop_copy").execute(ShopDatabase.CREATE_TABLES);
			shop.run(Recipe.of("retention.md", "Load only the data").block("bash"));
			assertThatTheShopGoesOn(this.database.jdbcUrl("shop_copy"), copy, JobState.SUCCEEDED);
			this.database.assertThatItHasTheClutter("shop_copy");
		}
		finally {
			this.database.signIn("postgres", "postgres").execute("drop database shop_copy with (force)");
		}
	}

	@Test
	void dumpMovesTheShop() {
		ShopDatabase target = prepareMove("admin");
		target.imitateAzure();
		target.grantAsOnAzure();
		shop.run(Recipe.of("retention.md", "Move with pg_dump").block("bash"));
		assertThatTheShopGoesOn(target.jdbcUrl(), target.client(), JobState.SUCCEEDED);
		target.assertThatItHasTheClutter("shop");
	}

	@Test
	void replicationMovesTheShopWhileItRuns() {
		ShopDatabase target = prepareMove("postgres");
		List<String> steps = Recipe.of("retention.md", "Move with logical replication").blocks("bash");
		assertThat(steps).hasSize(2);
		UUID late;
		try (ShopNode node = new ShopNode(this.database.jdbcUrl(), SHORT_LEASE)) {
			shop.run(steps.get(0));
			subscribe(target);
			assertThat(this.database.jdbc().update("delete from visit where page = '/cart'")).isOne();
			Workhorse client = this.database.client();
			late = client.queue().enqueue(new SendMail(3, "confirmation"));
			ShopDatabase.await(client, late, JobState.SUCCEEDED);
			cancelANewJob(client);
			assertThat(node.linesContaining("ERROR ")).isEmpty();
		}
		// A node looks at publications only when it starts.
		try (ShopNode node = new ShopNode(this.database.jdbcUrl(), SHORT_LEASE)) {
			assertThat(node.linesContaining("A publication keeps")).isEmpty();
		}
		awaitLastChanges();
		shop.run(steps.get(1));
		target.signIn("postgres", "shop").execute("drop subscription move");
		assertThat(target.jdbc().queryForList("select page from visit", String.class)).containsExactly("/");
		assertThat(target.jdbc().queryForList("select oid from pg_largeobject_metadata")).as("as the page warns")
			.isEmpty();
		assertThat(target.client().jobs().find(late).orElseThrow().state()).isEqualTo(JobState.SUCCEEDED);
		assertThatTheShopGoesOn(target.jdbcUrl(), target.client(), JobState.SUCCEEDED);
	}

	/**
	 * Follow PostgreSQL's manual. Only the shop's own table needs a replica identity.
	 */
	private void subscribe(ShopDatabase target) {
		this.database.signIn("postgres", "shop")
			.execute("alter table visit replica identity full; create publication move for all tables");
		JdbcTemplate subscriber = target.signIn("postgres", "shop");
		subscriber.execute("create subscription move connection '%s' publication move"
			.formatted(this.database.urlFor("postgres")));
		Polling.await("the first copy")
			.pollInterval(Duration.ofMillis(300))
			.until(() -> subscriber.queryForObject("select count(*) from pg_subscription_rel where srsubstate <> 'r'",
					Integer.class), (left) -> left == 0);
	}

	private void awaitLastChanges() {
		JdbcTemplate publisher = this.database.signIn("postgres", "shop");
		String end = publisher.queryForObject("select pg_current_wal_lsn()", String.class);
		Polling.await("the last changes")
			.pollInterval(Duration.ofMillis(300))
			.until(() -> publisher.queryForObject(
					"select confirmed_flush_lsn >= cast(? as pg_lsn) from pg_replication_slots where slot_name = 'move'",
					Boolean.class, end));
	}

	private ShopDatabase prepareMove(String role) {
		ShopDatabase target = new ShopDatabase(newServer.server());
		shop.export("OLD", this.database.urlFor(role));
		shop.export("NEW", target.urlFor(role));
		return target;
	}

	private static void assertThatTheShopGoesOn(String jdbcUrl, Workhorse client, JobState endOfWaitingJob) {
		JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(jdbcUrl, "shop", "secret"));
		String lastNote = "select max(id) from workhorse.job_event";
		Long copied = jdbc.queryForObject(lastNote, Long.class);
		cancelANewJob(client);
		assertThat(jdbc.queryForObject(lastNote, Long.class)).as("the sequence goes on").isGreaterThan(copied);
		try (ShopNode node = new ShopNode(jdbcUrl, SHORT_LEASE)) {
			assertThat(node.linesContaining("Starting Workhorse")).hasSize(1);
			ShopDatabase.await(client, running, JobState.SUCCEEDED);
			ShopDatabase.await(client, waiting, endOfWaitingJob);
			assertThat(enqueueWithKey(client)).isEqualTo(keyed);
			assertThat(client.recurringJobs().find("report-7")).isPresent();
			assertThat(node.linesContaining("ERROR ")).isEmpty();
		}
	}

	private static UUID enqueueWithKey(Workhorse client) {
		return client.queue().enqueue(new SendMail(1, "confirmation"), EnqueueOptions.idempotencyKey("order-1"));
	}

	/**
	 * Store a note whose id comes from a sequence.
	 */
	private static void cancelANewJob(Workhorse client) {
		UUID job = client.queue().enqueue("unhandled", 1);
		client.jobs().cancel(job, AUDIT);
		ShopDatabase.await(client, job, JobState.CANCELLED);
	}

}
