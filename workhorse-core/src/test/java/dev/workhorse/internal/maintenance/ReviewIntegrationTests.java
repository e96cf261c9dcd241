package dev.workhorse.internal.maintenance;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.setup.SetupWarning;
import dev.workhorse.internal.setup.SetupWarnings;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * What a node still does each minute if it cleans up once an hour.
 */
@Tag(Kind.EXHAUSTIVE)
class ReviewIntegrationTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final Duration HOUR = Duration.ofHours(1);

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	@Test
	void declarationsOfAWithdrawnReleaseEndWithinThreeMinutes() {
		Workhorse blue = startRelease(1);
		startRelease(2).stop(Duration.ZERO);
		assertThat(storedReleases()).containsExactly(2, 2);
		database.clock().advance(MINUTE.multipliedBy(2).plusSeconds(1));
		Loops.of(blue).advanceAndRun(MINUTE);
		assertThat(storedReleases()).containsExactly(1, 1);
	}

	@Test
	void laterWarningIsStoredWithinAMinuteWithoutACleanUp() {
		Workhorse node = start();
		SetupWarnings warnings = new SetupWarnings();
		Internals.of(node).nodeSetups().includeWarnings(warnings);
		warnings.report(SetupWarning.DROPPED_CONTEXT, "The baggage is too long");
		Loops.of(node).advanceAndRun(MINUTE);
		assertThat(database.jdbc().queryForList("select unnest(warning_texts) from workhorse.node_setup", String.class))
			.contains("The baggage is too long");
		assertThat(Loops.of(node).loop(Maintenance.class).rounds()).isZero();
	}

	@Test
	void prerequisiteThatEndedWhileTriggersWereOffIsNoticedWithinAMinute() {
		assumeTrue(database.jdbc().queryForList("select 1 from pg_extension where extname = 'citus'").isEmpty(),
				"Citus does not pass the role on to its data nodes, so their triggers stay on");
		UUID first = database.queue().enqueue("first", "x", EnqueueOptions.defaults().delay(HOUR));
		UUID second = database.queue().enqueue("second", "x", EnqueueOptions.defaults().afterEnd(first));
		Workhorse node = start(working("second"));
		Loops.of(node).poll();
		Workhorse
			.builder(database.database()
				.newDataSource((config) -> config.setConnectionInitSql("set session_replication_role = replica")))
			.build()
			.jobs()
			.cancel(first, new Audit("ada", "test"));
		Loops.of(node).advanceAndRun(MINUTE);
		this.nodes.await(second, JobState.SUCCEEDED);
	}

	@Test
	void reviewEndsWithItsNode() {
		Workhorse node = start();
		Review review = Loops.of(node).loop(Review.class);
		assertThat(review.isRunning()).isTrue();
		node.stop(Duration.ZERO);
		assertThat(review.isRunning()).isFalse();
	}

	@Test
	void nodeThatCleansUpEachMinuteNeedsNoReview() {
		assertThat(Loops.of(this.nodes.start((node) -> node)).loop(Review.class).isRunning()).isFalse();
	}

	private Workhorse startRelease(int release) {
		return start(working("mail").subscribedTo(Subscription.to("paid").where("/v = " + release)),
				working("mail").asFailureHandler().maxAttempts(release));
	}

	private Workhorse start(HandlerDefinition... handlers) {
		Workhorse node = this.nodes
			.start((builder) -> builder.maintenanceInterval(HOUR).handlers(() -> List.of(handlers)));
		Loops.of(node).heartbeat();
		return node;
	}

	private static HandlerDefinition working(String type) {
		return HandlerDefinition.of(type, String.class, (payload, job) -> payload);
	}

	private static List<Integer> storedReleases() {
		return database.jdbc().queryForList("""
				select cast(filter ->> '/v' as integer) from workhorse.subscription
				union all
				select cast(options ->> 'maxAttempts' as integer) from workhorse.failure_handler""", Integer.class);
	}

}
