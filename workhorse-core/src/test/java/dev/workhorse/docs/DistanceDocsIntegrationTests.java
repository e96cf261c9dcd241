package dev.workhorse.docs;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.handler.Handler;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Counts the round trips and commits that {@code docs/performance.md} states for work
 * that happens one after the other. It takes a low percentile, because a node also sends
 * statements that no job waits for, the more so on a busy machine.
 */
@Tag(Kind.COST)
class DistanceDocsIntegrationTests {

	private static final int TIMES = 60;

	/**
	 * Notes each transaction that changes a row and waits for its commit. The triggers
	 * are deferred, so they see the setting with which it commits.
	 */
	private static final String NOTE_COMMITS = """
			create table public.awaited_commit (id xid8 primary key);
			create function public.note_commit() returns trigger language plpgsql as $$
			begin
			  insert into public.awaited_commit
			  select pg_current_xact_id() where current_setting('synchronous_commit') <> 'off'
			  on conflict do nothing;
			  return null;
			end $$;
			do $$
			declare
			  name text;
			begin
			  for name in select tablename from pg_tables where schemaname = 'workhorse' loop
			    execute format(
			      'create constraint trigger note_commit after insert or update or delete on workhorse.%I'
			        ' initially deferred for each row execute function public.note_commit()', name);
			  end loop;
			end $$""";

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.unused();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private final StatementCounter counter = StatementCounter.on(database.dataSource());

	private final List<Reading> readings = new CopyOnWriteArrayList<>();

	@BeforeAll
	static void noteCommits() {
		database.jdbc().execute(NOTE_COMMITS);
	}

	@Test
	void enqueueInATransaction() {
		Queue queue = Workhorse.builder(this.counter.dataSource()).build().queue();
		new TransactionTemplate(new DataSourceTransactionManager(this.counter.dataSource()))
			.executeWithoutResult((status) -> {
				for (int i = 0; i < TIMES; i++) {
					queue.enqueue("work", i);
					takeReading();
				}
				status.setRollbackOnly();
			});
		assertDocumented("an enqueue in your transaction");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void step(boolean effect) {
		database.queue().enqueue("work", 0);
		runAll(UnaryOperator.identity(), (payload, job) -> {
			for (int i = 0; i < TIMES; i++) {
				if (effect) {
					job.effect("step-" + i, Boolean.class, this::takeReading);
				}
				else {
					job.checkpoint("step-" + i, Boolean.class, this::takeReading);
				}
			}
			return null;
		});
		assertDocumented("a step of a handler without a transaction");
	}

	@Test
	void jobOfAnOrderedKey() {
		Queue queue = database.queue();
		for (int i = 0; i < TIMES; i++) {
			queue.enqueue("work", i, EnqueueOptions.defaults().queue("ordered").concurrencyKey("ada"));
		}
		runAll((node) -> node.workOn("ordered", 5).ordered("ordered"), (payload, job) -> takeReading());
		assertDocumented("each job of one ordered key");
	}

	@Test
	void jobOfAChain() {
		Queue queue = database.queue();
		UUID previous = queue.enqueue("work", 0);
		for (int i = 1; i < TIMES; i++) {
			previous = queue.enqueue("work", i, EnqueueOptions.defaults().after(previous));
		}
		runAll(UnaryOperator.identity(), (payload, job) -> takeReading());
		assertDocumented("each job of a chain");
	}

	private void runAll(UnaryOperator<WorkhorseBuilder> settings, Handler<Integer> handler) {
		this.nodes.start(this.counter.dataSource(),
				(node) -> settings.apply(node)
					.pollInterval(Duration.ofMinutes(1))
					.lease(Duration.ofHours(1))
					.handler(HandlerDefinition.of("work", Integer.class, handler)));
		Polling.await("the end of all jobs").until(() -> database.count("job_run") == 0);
	}

	private boolean takeReading() {
		int roundTrips = this.counter.statements() + this.counter.commits() + this.counter.rollbacks();
		int commits = database.jdbc().queryForObject("select count(*) from public.awaited_commit", Integer.class);
		return this.readings.add(new Reading(roundTrips, commits));
	}

	private void assertDocumented(String work) {
		assertThat(this.readings).hasSize(TIMES);
		int roundTrips = lowGrowth(Reading::roundTrips);
		int commits = lowGrowth(Reading::commits);
		String formula = term(roundTrips, "T") + ((commits > 0) ? " + " + term(commits, "C") : "");
		assertThat(Docs.page("performance.md").lines().filter((line) -> line.startsWith("| " + work + " |")))
			.as("the row for %s", this.readings)
			.containsExactly("| %s | %s | %d ms |".formatted(work, formula, 2 * roundTrips + 5 * commits));
	}

	private int lowGrowth(ToIntFunction<Reading> count) {
		int[] totals = this.readings.stream().mapToInt(count).toArray();
		return IntStream.range(1, TIMES).map((i) -> totals[i] - totals[i - 1]).sorted().toArray()[TIMES / 20];
	}

	private static String term(int factor, String unit) {
		return (factor == 1) ? unit : factor + " " + unit;
	}

	private record Reading(int roundTrips, int commits) {
	}

}
