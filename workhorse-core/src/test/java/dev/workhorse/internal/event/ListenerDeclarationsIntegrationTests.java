package dev.workhorse.internal.event;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.JobStoreException;
import dev.workhorse.internal.api.DurableListener;
import dev.workhorse.internal.release.Release;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.transaction.CallerTransaction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.core.ResolvableType;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for how a stored durable listener changes and ends.
 */
class ListenerDeclarationsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final SchemaJdbc jdbc = new SchemaJdbc(database.dataSource(), "workhorse");

	@BeforeEach
	void forget() {
		database.jdbc().execute("delete from workhorse.declaration; delete from workhorse.worker");
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			# the worker's application, its queue and its type; when it ends the listener
			shop,  mail,  other,   PT12M
			other, other, receipt, PT12M
			shop,  other, other,   P30DT2M
			other, mail,  other,   P30DT2M
			""")
	void workerEndsAListenerSoonOnlyIfItHasTakenItsPlace(String application, String queue, String type, Duration end) {
		node("shop", true, "mail").declare();
		UUID worker = worker(queue, type);
		database.clock().advance(end.minusMinutes(1));
		node(application, true).endAbandoned(worker);
		assertThat(storedQueues()).containsExactly("mail");
		database.clock().advance(Duration.ofMinutes(2));
		node(application, true).endAbandoned(worker);
		assertThat(storedQueues()).isEmpty();
	}

	@Test
	void listenerStaysWhileAnyNodeHasItAndEndsByTheApplicationOfItsWorkers() {
		node("shop", true, "mail").declare();
		UUID worker = worker("mail", "other");
		database.clock().advance(Duration.ofDays(40));
		node("shop-web", false, "mail").renew();
		node("shop", true).declare();
		node("shop", true).endAbandoned(worker);
		assertThat(storedQueues()).containsExactly("mail");
		database.clock().advance(Duration.ofMinutes(13));
		node("shop", true).endAbandoned(worker);
		assertThat(storedQueues()).isEmpty();
	}

	@Test
	void lastStartWinsUntilThatReleaseIsGone() {
		ListenerDeclarations blue = node("shop", true, "blue");
		ListenerDeclarations green = node("shop", true, "green");
		blue.declare();
		green.declare();
		for (int i = 0; i < 3; i++) {
			database.clock().advance(Duration.ofSeconds(90));
			blue.renew();
			assertThat(storedQueues()).containsExactly("green");
			green.renew();
		}
		database.clock().advance(Duration.ofMinutes(3));
		blue.renew();
		assertThat(storedQueues()).containsExactly("blue");
	}

	@Test
	void runningNodeStoresAMissingListenerAgain() {
		node("shop", true, "mail").renew();
		assertThat(storedQueues()).containsExactly("mail");
	}

	@Test
	void nodeThatHasOnlyAFormerClassOfTheEventStillEnqueues() {
		node("shop", true, "mail").declare();
		for (Class<?> event : List.of(Paid.class, OrderPaid.class)) {
			node("shop", true, List.of(listener(event, "receipt", "mail"))).declare();
			database.clock().advance(Duration.ofSeconds(90));
			node("shop", true, "mail").renew();
			assertThat(storedEvents(getClass().getClassLoader())).containsExactly(event);
			assertThat(storedEvents(ClassLoader.getPlatformClassLoader())).containsExactly(String.class);
		}
	}

	@Test
	void newListenerOnAQueueOfItsOwnIsNoRename() {
		node("shop", true, "mail").declare();
		worker("mail", "receipt");
		database.jdbc().update("update workhorse.worker set alive_until = alive_until + interval '1 hour'");
		node("shop", true, List.of(listener(String.class, "sync", "crm"))).refuseRenamed(List.of("sync"));
		assertThatExceptionOfType(JobStoreException.class)
			.isThrownBy(() -> node("shop", true, List.of(listener(String.class, "sync", "mail")))
				.refuseRenamed(List.of("sync")))
			.withMessageContaining("a queue or a profile");
	}

	/**
	 * A node that has the listener 'receipt' if a queue is given for it.
	 */
	private ListenerDeclarations node(String application, boolean runsJobs, String... queue) {
		return node(application, runsJobs,
				(queue.length == 0) ? List.of() : List.of(listener(String.class, "receipt", queue[0])));
	}

	private static DurableListener listener(Class<?> event, String id, String queue) {
		return new DurableListener(ResolvableType.forClass(event), id, queue, false);
	}

	private ListenerDeclarations node(String application, boolean runsJobs, List<DurableListener> own) {
		return new ListenerDeclarations(this.jdbc, new NodeListeners(application, null, () -> own), runsJobs,
				Duration.ofMinutes(1));
	}

	private static UUID worker(String queue, String type) {
		UUID id = UUID.randomUUID();
		database.jdbc().update("""
				insert into workhorse.worker (id, name, version, queues, types, slots, started_at, alive_until,
				  max_attempts, cancelled_retention_ms)
				values (?, 'node', ?, array[?], array[?], 1, workhorse.clock(), workhorse.clock(), '{}', '{}')
				""", id, Release.VERSION, queue, type);
		return id;
	}

	private List<String> storedQueues() {
		return stored(null).stream().map(DurableListener::queue).toList();
	}

	private List<Class<?>> storedEvents(ClassLoader classes) {
		return stored(classes).stream().<Class<?>>map((listener) -> listener.event().toClass()).toList();
	}

	private List<DurableListener> stored(ClassLoader classes) {
		return new StoredListeners(new CallerTransaction(database.dataSource(), "workhorse"), classes, false).current();
	}

	record Paid() {
	}

	record OrderPaid() {
	}

}
