package dev.workhorse.internal.operations.control;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.internal.wakeup.OtherNodes;
import dev.workhorse.internal.wakeup.ScanHint;
import dev.workhorse.internal.worker.Waits;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.operations.KeyLimit;
import dev.workhorse.operations.KeyLimits;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import org.junit.jupiter.api.AfterEach;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Adds workers for the queues {@code default} and {@code other}, whose loops the test
 * steps. Unlike {@code runDue()}, their claims obey limits.
 */
abstract class AbstractSteppedWorkersTests extends AbstractStoreTests {

	static final KeyLimit NONE = KeyLimit.none();

	final KeyLimits limits = this.jobs.keyLimits();

	private final CoreDatabase store;

	private final List<Workhorse> workers = new ArrayList<>();

	AbstractSteppedWorkersTests(CoreDatabase store) {
		super(store);
		this.store = store;
	}

	@AfterEach
	void stopWorkers() {
		this.workers.forEach(Waits::stop);
	}

	final Loops worker() {
		return worker(UnaryOperator.identity());
	}

	/** Start a worker, and let it send a heartbeat and poll. */
	final Loops worker(UnaryOperator<WorkhorseBuilder> settings) {
		Loops loops = Loops.of(start(settings));
		loops.heartbeat();
		loops.poll();
		return loops;
	}

	final Workhorse start(UnaryOperator<WorkhorseBuilder> settings) {
		Workhorse worker = settings
			.apply(this.store.builder()
				.manual()
				.lease(HOUR)
				.workOn("default", 50)
				.workOn("other", 50)
				.handlers(() -> this.handlers))
			.build();
		this.workers.add(worker);
		worker.start();
		return worker;
	}

	final List<UUID> add(int count, String key) {
		return add(count, NOW.concurrencyKey(key));
	}

	final List<UUID> add(int count, EnqueueOptions options) {
		return Stream.generate(() -> enqueue("work", options)).limit(count).toList();
	}

	/** Claim all that a worker may from the default queue, and count the jobs by key. */
	final Map<String, Long> claimByKey(Loops worker) {
		return byKey(claim(worker, "default"));
	}

	final Map<String, Long> byKey(List<Attempt> attempts) {
		return attempts.stream()
			.collect(Collectors.groupingBy(
					(attempt) -> Objects.requireNonNullElse(attempt.context().concurrencyKey(), "no key"),
					Collectors.counting()));
	}

	static List<Attempt> claim(Loops worker, String queue) {
		List<Attempt> all = new ArrayList<>();
		boolean more = true;
		while (more) {
			more = all.addAll(worker.queue(queue).claim(50)) || worker.queue(queue).isWithinRound();
		}
		return all;
	}

	static List<UUID> ids(List<Attempt> attempts) {
		return attempts.stream().map(Attempt::jobId).toList();
	}

	/** Collect what a node tells the other nodes from now on. */
	static List<String> hintsOf(Workhorse node) {
		List<String> hints = new ArrayList<>();
		Loops.of(node).parts().wakeUps().connectOtherNodes(new OtherNodes() {

			@Override
			public void announceReady(String queue, ScanHint scanHint) {
				hints.add("ready " + queue + " " + scanHint.predecessors());
			}

			@Override
			public void announceFirstKeyLimit() {
				hints.add("first limit");
			}

			@Override
			public void revokeClaimsAhead() {
				hints.add("revoke");
			}

		});
		return hints;
	}

	static void assertInvalid(String field, Runnable call) {
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(call::run)
			.returns(field, InvalidRequestException::field)
			.withMessageNotContaining("acme");
	}

}
