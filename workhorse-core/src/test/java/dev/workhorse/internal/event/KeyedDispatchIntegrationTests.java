package dev.workhorse.internal.event;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One node at a time dispatches the events that have a concurrency key.
 */
@Tag(Kind.EXHAUSTIVE)
class KeyedDispatchIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private static final String LOCK = "select workhorse.lock_keyed_events()";

	private static final String BLOCK_JOB_OF_EVENT = """
			insert into workhorse.job (id, queue, type, payload, priority, options, created_at)
			select cast(left(id, 19) || '8' || left(hex, 3) || '-' || substr(hex, 4, 12) as uuid), 'x', 'x', '1', 0, '{}', now()
			from cast(? as text) as id, encode(sha256(convert_to(id || ' book', 'UTF8')), 'hex') as hex
			""";

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private final List<Integer> ran = new CopyOnWriteArrayList<>();

	private final Workhorse node = this.nodes.start((builder) -> subscribe(builder).manual());

	// Depending on its statistics, PostgreSQL locks the events as it reads them, or only
	// after it has sorted them.
	@ParameterizedTest
	@CsvSource({ "enable_sort, 51", "enable_indexscan, 52" })
	void nodeWaitsAtTheFirstEventWithAKeyAndGoesOnWithoutAPoll(String disabledPlan, int unlocked) {
		Workhorse dispatcher = startWithout(disabledPlan);
		emit(null, 0);
		IntStream.rangeClosed(1, 50).forEach((number) -> emit("acme", number));
		emit(null, 51);
		String[] released = new String[1];
		CompletableFuture<Void> dispatch = database.transaction().execute((status) -> {
			database.jdbc().execute(LOCK);
			CompletableFuture<Void> waiting = dispatchElsewhere(dispatcher);
			database.awaitLockWaiters(1);
			assertThat(database.jdbc()
				.queryForList("select id from workhorse.event where dispatched_at is null for update skip locked"))
				.as("events that the waiting node has not reached")
				.hasSize(unlocked);
			released[0] = database.jdbc().queryForObject("select cast(workhorse.clock() as text)", String.class);
			return waiting;
		});
		assertThat(dispatch).succeedsWithin(Duration.ofMinutes(1));
		assertThat(database.count("job where created_at >= '" + released[0] + "'")).isEqualTo(52);
		assertThat(Nodes.runDue(this.node)).isEqualTo(52);
	}

	@Test
	void eventsWithoutAKeyAndThoseOfAnotherSchemaDoNotWait() {
		try (CoreDatabase own = CoreDatabase.unused(); Nodes both = new Nodes(own)) {
			Workhorse first = both.start((builder) -> subscribe(builder).manual());
			own.builder().schema("other").build().prepareSchema();
			Workhorse second = both.start((builder) -> subscribe(builder).schema("other").manual());
			first.conductor().emit("booked", new Booking(null, 1));
			second.conductor().emit("booked", new Booking("acme", 2));
			own.transaction().executeWithoutResult((status) -> {
				own.jdbc().execute(LOCK);
				assertThat(dispatchElsewhere(first)).succeedsWithin(Duration.ofMinutes(1));
				assertThat(dispatchElsewhere(second)).succeedsWithin(Duration.ofMinutes(1));
			});
			assertThat(own.count("job, other.job as other_job")).isOne();
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Tag(Kind.PROCESS)
	void orderSurvivesANodeThatIsKilledDuringADispatch(boolean sessionKilledToo) {
		List<Integer> numbers = IntStream.range(0, 70).boxed().toList();
		List<UUID> events = numbers.stream().map((number) -> emit("acme", number)).toList();
		database.transaction().executeWithoutResult((status) -> {
			database.jdbc().update(BLOCK_JOB_OF_EVENT, events.get(30).toString());
			try (ChildJvm child = ChildJvm.of(DispatchingJvm.class).args(database.database().jdbcUrl()).start()) {
				database.awaitLockWaiters(1);
				CompletableFuture.runAsync(() -> this.nodes.start(this::subscribe)).join();
				Polling.await("the jobs of the first statement").until(() -> this.ran.size() >= 20);
				database.awaitLockWaiters(2);
				child.kill9();
			}
			if (sessionKilledToo) {
				database.jdbc()
					.queryForList("select pg_terminate_backend(pid) from pg_stat_activity"
							+ " where datname = current_database() and application_name = 'dispatching-jvm'");
			}
			status.setRollbackOnly();
		});
		Polling.await("all jobs").until(() -> this.ran.size() >= numbers.size() && database.count("job_run") == 0);
		assertThat(this.ran).isEqualTo(numbers);
	}

	private Workhorse startWithout(String plan) {
		DataSource pool = database.database()
			.newDataSource((config) -> config.setConnectionInitSql("set jit = off; set " + plan + " = off"));
		return this.nodes.start(pool, (builder) -> subscribe(builder).manual());
	}

	private WorkhorseBuilder subscribe(WorkhorseBuilder builder) {
		return builder.ordered("default")
			.handler(HandlerDefinition.of("book", Booking.class, (booking, job) -> this.ran.add(booking.number()))
				.subscribedTo(Subscription.to("booked")));
	}

	private UUID emit(String customer, int number) {
		return this.node.conductor().emit("booked", new Booking(customer, number));
	}

	private static CompletableFuture<Void> dispatchElsewhere(Workhorse node) {
		return CompletableFuture.runAsync(Loops.of(node)::dispatchEvents);
	}

	record Booking(@ConcurrencyKey String customer, int number) {
	}

}
