package dev.workhorse.internal.operations.capacity;

import java.util.Map;
import java.util.Set;

import dev.workhorse.CoreDatabase;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.operations.QueueLimits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

class QueueCapacitiesIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	QueueCapacitiesIntegrationTests() {
		super(database);
	}

	@Test
	void addsUpTheSlotsOfLiveNodesAndObeysAnOverride() {
		addNode("small", "work", slots(2));
		addNode("large", "work", slots(8));
		addNode("dead", "work", slots(100), "alive_until = workhorse.clock()");
		addNode("ancient", "work", "queue_limits = null");
		startJobs("dead", "default", 1);
		assertSlots(0, 10);
		this.jobs.overrideLimits("default", QueueLimits.none().withConcurrency(3), ADA);
		assertSlots(0, 6);
	}

	@Test
	void prefetchedJobsDoNotFillTheSlotsOfAnotherNodeOrQueue() {
		addNode("busy", "work", slots(2));
		addNode("idle", "work", slots(8));
		startJobs("busy", "default", 5);
		startJobs("idle", "other", 1);
		assertSlots(2, 10);
	}

	@Test
	void lingeringHandlerKeepsItsSlotUntilItIsReleased() {
		addNode("stuck", "work", slots(2));
		startJobs("stuck", "default", 1);
		database.jdbc()
			.update("""
					insert into workhorse.lingering_handler
					select handler.* from workhorse.job_run, workhorse.as_lingering(job_id, 'timed-out', now()) as handler""");
		assertSlots(2, 2);
		database.jdbc().update("update workhorse.lingering_handler set cause = 'released'");
		assertSlots(1, 2);
	}

	@Test
	void saysWhenBatchesMayShareSlots() {
		addNode("batching", "work", slots(4), "batch_types = '{work}'");
		assertThat(capacity().runsBatches()).isFalse();
		startJobs("batching", "default", 3);
		assertThat(capacity().runsBatches()).isTrue();
	}

	private static String slots(int slots) {
		return "queue_limits = '{\"default\": {\"concurrency\": %d}}'".formatted(slots);
	}

	private void startJobs(String node, String queue, int count) {
		for (int i = 0; i < count; i++) {
			database.jdbc().update("""
					update workhorse.job_run
					set state = 'running', attempt = 1, fence = 1, started_at = now(), lease_until = 'infinity',
					  worker = (select id from workhorse.worker where name = ?)
					where job_id = ?""", node, enqueue("work", NOW.queue(queue)));
		}
	}

	private void assertSlots(long busy, long total) {
		assertThat(capacity()).extracting(QueueCapacity::busySlots, QueueCapacity::totalSlots)
			.containsExactly(busy, total);
	}

	private QueueCapacity capacity() {
		Map<String, QueueCapacity> found = Internals.of(this.node)
			.reports()
			.capacities()
			.find(Set.of("default", "unserved"));
		assertThat(found.get("unserved").totalSlots()).isZero();
		return found.get("default");
	}

}
