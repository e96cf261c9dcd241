package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link IssueWatch}, on two nodes.
 */
class IssueWatchIntegrationTests extends AbstractFleetTests {

	private static final String ADDRESS = "ada@example.org";

	private static final Audit ADA = new Audit(ADDRESS, "asked by " + ADDRESS);

	private final StatementCounter counter = StatementCounter.on(this.database.dataSource());

	private final Workhorse counted = Workhorse.builder(this.counter.dataSource()).build();

	private final IssueWatch first = Internals.of(this.web).reports().issueWatch();

	private final IssueWatch second = Internals.of(this.counted).reports().issueWatch();

	@Test
	@Tag(dev.workhorse.testsupport.Kind.COST)
	void largeIncidentCostsAnotherNodeThreeStatementsAndStoresNoDataOfJobs() {
		causeAnIncident();
		letBothLookAndHalfAMinutePass();
		List<IssueOutline> issues = look(this.first);
		IssueFacts facts = this.first.facts(issues);
		List<IssueOutline> explained = this.first.explain(IssueWatch.MAX_AGE);
		assertThat(issues).extracting(IssueOutline::kind)
			.contains(Kind.UNHANDLED, Kind.RETRYING, Kind.QUEUE_PAUSED, Kind.PART_PAUSED);
		assertThat(facts.failingTypes()).isNotEmpty();
		assertThat(facts.pausedIndefinitelySince()).isNotEmpty();
		this.counter.reset();

		assertThat(look(this.second)).isEqualTo(issues);
		NodeClock.advance(Duration.ofSeconds(1));
		assertThat(this.second.facts(issues)).isEqualTo(facts);
		assertThat(this.second.explain(IssueWatch.MAX_AGE)).isEqualTo(explained);

		assertThat(this.counter.sql()).hasSize(3);
		assertThat(this.database.jdbc().queryForList("select content from workhorse.shared_look", String.class))
			.hasSize(3)
			.noneMatch((content) -> content.contains(ADDRESS));
	}

	@Test
	void issuesOfTheApiStayLive() {
		enqueue("unknown", 1_000);
		letBothLookAndHalfAMinutePass();
		look(this.first);

		this.web.jobs().pause("other", ADA);

		assertThat(look(this.second)).hasSize(1);
		assertThat(this.counted.jobs().issues().items()).hasSize(2);
	}

	@Test
	void longIntervalTakesNoOldLookFromAnotherNode() {
		enqueue("unknown", 1_000);
		letBothLookAndHalfAMinutePass();
		look(this.first);
		this.web.jobs().pause("other", ADA);
		this.database.clock().advance(IssueWatch.MAX_AGE);
		NodeClock.advance(IssueWatch.MAX_AGE);

		assertThat(this.second.look(Duration.ofMinutes(1)).value()).hasSize(2);
	}

	@Test
	void nodeOfATestSeesChangesWhileTheDatabasesClockStandsStill() {
		enqueue("unknown", 1_000);
		IssueWatch manual = Internals.of(this.database.builder().manual().build()).reports().issueWatch();

		for (int pauses = 1; pauses <= 3; pauses++) {
			this.web.jobs().pause("queue-" + pauses, ADA);
			NodeClock.advance(IssueWatch.MAX_AGE);
			assertThat(look(manual)).hasSize(1 + pauses);
		}
	}

	@Test
	@Tag(dev.workhorse.testsupport.Kind.EXHAUSTIVE)
	void factsAboutOtherIssuesAreNotShared() {
		causeAnIncident();
		look(this.first);

		this.first.facts(List.of());

		assertThat(this.database.count("shared_look")).isZero();
	}

	@Test
	void nodesShareOnlyWhileThereAreManyIssues() {
		IntStream.range(0, 20).forEach((queue) -> this.web.jobs().pause("queue-" + queue, ADA));
		letBothLookAndHalfAMinutePass();
		this.web.jobs().resume("queue-0");
		letBothLookAndHalfAMinutePass();
		assertThat(this.database.count("shared_look")).isOne();
		this.counter.reset();

		assertThat(look(this.second)).hasSize(19);

		assertThat(this.counter.sql()).isNotEmpty().noneMatch((sql) -> sql.contains("shared_look"));
	}

	@Test
	void logUsesTheLookOfItsNodeAndFindsTheCulpritOnlyForALine() {
		causeAnIncident();
		IssueLog log = new IssueLog(this.second, IssueWatch.MAX_AGE, null);
		assertThat(look(this.second)).extracting(IssueOutline::nextStep).contains(NextStep.RETRYING.text());
		this.counter.reset();
		try (Logs logs = new Logs()) {
			log.runOnce();
			assertThat(this.counter.sql()).isEmpty();
			log.runOnce();
			assertThat(logs.containing(NextStep.FAILING_KEY.text())).hasSize(1);
		}
	}

	@Test
	void logThatReusesALookChecksAgainAsSoonAsThatHasExpired() {
		enqueue("unknown", 1_000);
		letBothLookAndHalfAMinutePass();
		look(this.first);
		this.database.clock().advance(Duration.ofSeconds(20));

		assertThat(new IssueLog(this.second, IssueWatch.MAX_AGE, null).runOnce()).isBetween(Duration.ofSeconds(11),
				Duration.ofSeconds(20));
	}

	private void causeAnIncident() {
		this.fleet.start(this.database.builder()
			.retryPolicy(RetryPolicy.fixed(Duration.ofDays(1)))
			.handler(handler("mail", (value, job) -> {
				throw new IllegalStateException("Unknown address " + value);
			})));
		IntStream.range(0, 10)
			.forEach((job) -> this.web.queue()
				.enqueue("mail", ADDRESS, EnqueueOptions.defaults().concurrencyKey(ADDRESS)));
		Polling.await("the failures").until(() -> {
			this.fleet.work();
			return kinds().contains("retrying!");
		});
		this.fleet.stopAll();
		enqueue("unknown", 1_000);
		this.web.jobs().pause("reports", START.plusSeconds(3600), ADA);
		this.web.jobs().partPauses().pause(QueuePart.ofKey("hooks", ADDRESS), ADA);
		this.web.queue().enqueue("hook", "x", EnqueueOptions.defaults().queue("hooks").concurrencyKey(ADDRESS));
	}

	private void letBothLookAndHalfAMinutePass() {
		look(this.first);
		look(this.second);
		this.database.clock().advance(IssueWatch.MAX_AGE);
		NodeClock.advance(IssueWatch.MAX_AGE);
	}

	private static List<IssueOutline> look(IssueWatch watch) {
		return watch.look(IssueWatch.MAX_AGE).value();
	}

}
