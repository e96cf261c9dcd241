package dev.workhorse.internal.event;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.Subscription;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.internal.worker.poll.EventDispatcher;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The subscribers of events with a concurrency key run in the order of those events.
 */
class KeyedEventsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private static final Audit ADA = new Audit("ada", "test");

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	/** Names the event, its subscriber and their queue. */
	private final String name = database.unique("booked");

	private final List<Booking> ran = new CopyOnWriteArrayList<>();

	private final Conductor conductor = database.conductor();

	private boolean failing;

	@Test
	void timeOfTheEventDecidesAndNotTheClockOfItsNode() {
		Workhorse node = manualNode();
		emitWithFallingIds();
		Nodes.runDue(node);
		assertThat(this.ran).extracting(Booking::number).containsExactly(1, 2, 3);
	}

	@Test
	void deadLettersAreRetriedInTheOrderOfTheirEvents() {
		Workhorse node = manualNode();
		emitWithFallingIds();
		this.failing = true;
		Nodes.runDue(node);
		this.failing = false;
		Internals.of(node).jobs().retryAll(DeadLetterFilter.all(), this.name, ADA, false);
		Nodes.runDue(node);
		assertThat(this.ran).extracting(Booking::number).containsExactly(1, 2, 3);
	}

	@Test
	void subscriberRunsBeforeAWaitingJobThatWasEnqueuedAfterItsEvent() {
		Workhorse node = manualNode();
		this.conductor.emit(this.name, new Booking("acme", 1));
		node.queue().enqueue(this.name, new Booking("acme", 2), EnqueueOptions.defaults().queue(this.name));
		Loops.of(node).dispatchEvents();
		Nodes.runDue(node);
		assertThat(this.ran).extracting(Booking::number).containsExactly(1, 2);
	}

	@Test
	void eventWaitsUntilAnEarlierOneOfItsKeyHasReachedAllSubscribers() {
		String popular = this.name + ".popular";
		Workhorse node = this.nodes.start((builder) -> {
			IntStream.range(0, 25)
				.forEach((i) -> builder.handler(Emitters.subscriber(popular + i, Subscription.to(popular))));
			return subscribe(builder).manual();
		});
		this.conductor.emit(popular, new Booking("acme", 1));
		this.conductor.emit(this.name, new Booking("acme", 2));
		this.conductor.emit(this.name, new Booking("globex", 3));
		Loops.of(node).step(EventDispatcher.class);
		assertThat(keysOfJobs(this.name)).containsExactly("globex");
		Loops.of(node).dispatchEvents();
		assertThat(keysOfJobs(this.name)).containsExactly("acme", "globex");
		assertThat(keysOfJobs(popular + "%")).hasSize(25).containsOnly("acme");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void severalNodesKeepTheOrderOfABacklog() {
		IntStream.range(0, 3).forEach((i) -> this.nodes.start(this::subscribe));
		database.transaction()
			.executeWithoutResult((status) -> IntStream.range(0, 300)
				.forEach((i) -> this.conductor.emit(this.name, new Booking("customer-" + i % 30, i))));
		Polling.await("all jobs").until(() -> this.ran.size() >= 300);
		assertThat(this.ran.stream().collect(Collectors.groupingBy(Booking::customer)).values())
			.allSatisfy((ofKey) -> assertThat(ofKey).extracting(Booking::number).hasSize(10).isSorted());
	}

	@Test
	void eventForgetsItsKeyOnceItIsDispatched() {
		Workhorse node = manualNode();
		this.conductor.emit("without a subscriber", new Booking(this.name, 1));
		assertThat(eventsWithKey(this.name)).isOne();
		Loops.of(node).dispatchEvents();
		assertThat(eventsWithKey(this.name)).isZero();
	}

	@Test
	void erasureClearsTheKeyOfAPendingEvent() {
		Workhorse node = this.nodes.start((builder) -> builder.manual()
			.handler(HandlerDefinition.of("emitter", Booking.class, (booking, job) -> job.emit(this.name, booking))));
		node.run(node.queue().enqueue("emitter", new Booking(this.name, 1), EnqueueOptions.defaults().tags(this.name)));
		assertThat(eventsWithKey(this.name)).isOne();
		node.jobs().erase(JobSearch.of(JobFilter.all().tagged(this.name)), ADA);
		assertThat(eventsWithKey(this.name)).isZero();
	}

	private Workhorse manualNode() {
		return this.nodes.start((node) -> subscribe(node).manual());
	}

	private WorkhorseBuilder subscribe(WorkhorseBuilder node) {
		return node.workOn(this.name, 4)
			.ordered(this.name)
			.handler(HandlerDefinition.of(this.name, Booking.class, (booking, job) -> {
				if (this.failing) {
					throw new PermanentFailureException("The ledger is closed");
				}
				return this.ran.add(booking);
			}).subscribedTo(Subscription.to(this.name).queue(this.name)));
	}

	private void emitWithFallingIds() {
		for (int number = 1; number <= 3; number++) {
			UUID id = this.conductor.emit(this.name, new Booking("acme", number));
			database.jdbc()
				.update("update workhorse.event set id = ? where id = ?",
						new UUID(Long.MAX_VALUE - id.getMostSignificantBits(), id.getLeastSignificantBits()), id);
		}
	}

	private static List<String> keysOfJobs(String types) {
		return database.jdbc()
			.queryForList("select concurrency_key from workhorse.job where type like ? order by 1", String.class,
					types);
	}

	private static long eventsWithKey(String key) {
		return database.count("event where concurrency_key = '" + key + "'");
	}

	record Booking(@ConcurrencyKey String customer, int number) {
	}

}
