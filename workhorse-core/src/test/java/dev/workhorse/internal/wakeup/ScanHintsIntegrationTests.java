package dev.workhorse.internal.wakeup;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Requests and operators tell the nodes where to look, and how soon.
 */
class ScanHintsIntegrationTests {

	private static final Audit AUDIT = new Audit("operator", "test");

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final List<ScanHint> ready = new ArrayList<>();

	private final List<ScanHint> removed = new ArrayList<>();

	private Workhorse node;

	@BeforeEach
	void start() {
		this.node = database.builder()
			.manual()
			.handler(HandlerDefinition.of("parent", Integer.class,
					(payload, job) -> job.invokeChild("child", "other", 1)))
			.build();
		this.node.start();
		Loops.of(this.node).parts().wakeUps().connectQueues(new QueueHints() {

			@Override
			public void onReady(String queue, ScanHint scanHint) {
				ScanHintsIntegrationTests.this.ready.add(scanHint);
			}

			@Override
			public void onRemoved(ScanHint scanHint) {
				ScanHintsIntegrationTests.this.removed.add(scanHint);
			}

		});
	}

	@AfterEach
	void stop() {
		this.node.stop(Duration.ZERO);
	}

	@Test
	void newJobIsAsOldAsItsTransactionUnlessItNamesATime() {
		database.transaction().executeWithoutResult((status) -> {
			this.node.queue().enqueue("other", 1);
			NodeClock.advance(Duration.ofMinutes(3));
		});
		this.node.queue().enqueue("other", 1, EnqueueOptions.defaults().runAt(Instant.EPOCH));
		assertThat(this.ready).hasSize(2).noneMatch(ScanHint::urgent);
		assertThat(this.ready.get(0).age()).isBetween(Duration.ofMinutes(3), Duration.ofHours(1));
		assertThat(this.ready.get(1).age()).isEqualTo(ScanHint.ANY_AGE);
	}

	@Test
	void childIsUrgent() {
		this.node.run(this.node.queue().enqueue("parent", 1));
		assertThat(this.ready).extracting(ScanHint::urgent).containsExactly(false, true);
	}

	@Test
	void scanHintOfACancelledJobPointsToItsKey() {
		UUID job = this.node.queue().enqueue("other", 1);
		this.node.jobs().cancel(job, AUDIT);
		assertThat(this.removed).containsExactly(ScanHint.afterJobEnded(job));
	}

	@Test
	void bulkRemovalsAskForAScanAnywhere() {
		for (BulkAction action : List.of(BulkAction.cancel(), BulkAction.purge(), BulkAction.erase())) {
			this.removed.clear();
			JobSearch search = JobSearch.all().among(List.of(this.node.queue().enqueue("other", 1)));
			this.node.jobs().completeBulk(this.node.jobs().prepareBulk(action, search).id(), AUDIT);
			assertThat(this.removed).as("%s", action).containsOnly(ScanHint.WHOLE_QUEUE);
		}
	}

}
