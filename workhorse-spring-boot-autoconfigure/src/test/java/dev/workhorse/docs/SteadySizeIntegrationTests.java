package dev.workhorse.docs;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.conductor.EmitOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.RetentionSettings;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.DatabaseClock;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs rounds of mixed work with ever new ids, keys, tags and customers. With retention
 * and vacuum, every table and index must level off.
 */
@Tag(Kind.COST)
class SteadySizeIntegrationTests {

	private static final int CUSTOMERS_PER_ROUND = 60;

	private static final int ROUNDS_PER_HALF = 4;

	/** Where a page splits depends on random ids and hashes. */
	private static final int SPARE_PAGES = 3;

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final Audit AUDIT = new Audit("ada", "test");

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database.dataSource());

	private final DatabaseClock clock = DatabaseClock.install(this.database.dataSource());

	private final Workhorse node = Workhorse.builder(this.database.dataSource())
		.manual()
		.maxAttempts(1)
		.handlers(SteadySizeIntegrationTests::handlers)
		.build();

	private final List<String> tables = this.jdbc
		.queryForList("select 'workhorse.' || tablename from pg_tables where schemaname = 'workhorse'", String.class);

	@AfterEach
	void stop() {
		this.node.stop(Duration.ZERO);
	}

	@Test
	void everyTableAndIndexLevelsOff() {
		this.tables.forEach((table) -> this.jdbc.execute("alter table " + table + " set (autovacuum_enabled = off)"));
		this.clock.freezeAt(Instant.parse("2030-01-01T00:00:00Z"));
		useUpTheHashesOfEvents();
		this.node.start();
		Map<String, Long> earlyPages = runRounds();
		Map<String, Long> earlyRows = rows();
		Map<String, Long> latePages = runRounds();
		SoftAssertions.assertSoftly((softly) -> {
			softly.assertThat(rows()).isEqualTo(earlyRows);
			latePages.forEach((name, pages) -> softly.assertThat(pages)
				.as("pages of " + name)
				.isLessThanOrEqualTo(earlyPages.get(name) * 5 / 4 + SPARE_PAGES));
		});
	}

	// Their index levels off only once it has most of the 65,536 possible keys.
	private void useUpTheHashesOfEvents() {
		this.jdbc.execute("""
				insert into workhorse.event (id, name, payload, emitted_at, dispatched_at)
				select gen_random_uuid(), 'old', jsonb_agg(n), now(), now()
				from generate_series(1, 50000) as n
				group by n / 1000;
				select gin_clean_pending_list('workhorse.event_payload_idx');
				delete from workhorse.event""");
		this.jdbc.execute("vacuum workhorse.event");
	}

	/**
	 * Return the largest number of pages that each table and index has had.
	 */
	private Map<String, Long> runRounds() {
		Map<String, Long> pages = new TreeMap<>();
		RowCallbackHandler keepLargest = (row) -> pages.merge(row.getString(1), row.getLong(2), Math::max);
		for (int round = 0; round < ROUNDS_PER_HALF; round++) {
			work();
			this.jdbc.query("""
					select relname, (pg_relation_size(oid) + coalesce(pg_total_relation_size(reltoastrelid), 0)) / 8192
					from pg_class
					where relnamespace = to_regnamespace('workhorse')""", keepLargest);
			cleanUp();
		}
		return pages;
	}

	private void work() {
		List<String> customers = newIds(CUSTOMERS_PER_ROUND);
		customers.forEach(this::request);
		for (int step = 0; step < 3; step++) {
			runDue();
			this.clock.advance(MINUTE);
		}
		customers.forEach(this.node.recurringJobs()::remove);
		OperatorJobs jobs = Internals.of(this.node).jobs();
		assertThat(jobs.redriveAll(DeadLetterFilter.all(), customers.get(0), AUDIT, false))
			.isEqualTo(CUSTOMERS_PER_ROUND);
		jobs.erase(JobSearch.all().matching(customers.get(0)), AUDIT);
		jobs.completeBulk(jobs.prepareBulk(BulkAction.cancel(), JobSearch.of(JobFilter.all().ofType("charge"))).id(),
				AUDIT);
		jobs.purge("unserved", AUDIT);
		runDue();
		assertThat(rows()).containsEntry("workhorse.job_run", 0L);
	}

	private void request(String customer) {
		Queue queue = this.node.queue();
		this.node.jobs().partPauses().pause(QueuePart.ofKey("default", customer), this.clock.now().plus(MINUTE), AUDIT);
		UUID order = queue.enqueue("order", customer,
				EnqueueOptions.idempotencyKey(customer)
					.concurrencyKey(customer)
					.tags(newIds(20).toArray(String[]::new)));
		this.node.workflows().signal(order, "approval", customer);
		queue.enqueue("charge", customer, EnqueueOptions.defaults().after(order).concurrencyKey(customer));
		for (String version : newIds(2)) {
			queue.enqueue("mail", version,
					EnqueueOptions.debounce(Debounce.reset("digest-" + customer, MINUTE)).queue("unserved"));
			this.node.conductor().invoke("mail", version, InvokeOptions.latest(customer));
		}
		this.node.recurringJobs().put(customer, "mail", customer, Recurrence.cron("0 0 6 * * *"));
		this.node.recurringJobs().runNow(customer, AUDIT);
	}

	private static List<HandlerDefinition> handlers() {
		HandlerDefinition order = HandlerDefinition.of("order", String.class, (customer, job) -> {
			job.progress(job.awaitSignal("approval", String.class, Duration.ofDays(1)));
			job.invokeChild("confirm", "mail", customer);
			job.awaitChild("confirm", Object.class);
			return job.emit("paid", newIds(40), EmitOptions.dedupeKey(customer));
		});
		HandlerDefinition charge = HandlerDefinition.of("charge", String.class, (customer, job) -> {
			throw new IllegalStateException("Declined for " + customer);
		});
		return List.of(order, charge,
				HandlerDefinition.of("charge", String.class, (customer, job) -> null).asFailureHandler(),
				HandlerDefinition.of("mail", Object.class, (payload, job) -> payload)
					.subscribedTo(Subscription.to("paid")));
	}

	private void runDue() {
		boolean ran = true;
		while (ran) {
			ran = this.node.runNext().isPresent();
		}
	}

	private void cleanUp() {
		this.clock.advance(Duration.ofDays(15));
		// Nobody dismisses the dead letters here, so they need a time.
		// A job can keep its relatives until the next clean-up.
		for (int run = 0; run < 3; run++) {
			new Maintenance(this.database.dataSource(), "workhorse",
					new RetentionSettings(null, Duration.ofDays(14), null, null, Duration.ofMinutes(1)))
				.run();
		}
		this.jdbc.execute("vacuum " + String.join(", ", this.tables));
	}

	private Map<String, Long> rows() {
		return this.tables.stream()
			.collect(Collectors.toMap(Function.identity(),
					(table) -> this.jdbc.queryForObject("select count(*) from " + table, Long.class)));
	}

	private static List<String> newIds(int count) {
		return Stream.generate(UUID::randomUUID).map(UUID::toString).limit(count).toList();
	}

}
