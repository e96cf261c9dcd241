package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.Subscription;
import dev.workhorse.internal.recurring.RecurringDispatcher;
import dev.workhorse.internal.view.ErrorGroup;
import dev.workhorse.internal.worker.dispatch.QueueDispatcher;
import dev.workhorse.internal.worker.lease.Heartbeat;
import dev.workhorse.internal.worker.poll.EventDispatcher;
import dev.workhorse.internal.worker.poll.JobPromoter;
import dev.workhorse.internal.worker.recording.ResultRecorder;
import dev.workhorse.operations.Issue;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Takes each way in against each way in which work stops. All ways in have worked once on
 * two nodes. Five minutes after the evidence, each has either succeeded again, or a web
 * node has an issue for it.
 */
@Tag(Kind.PROCESS)
class DrillsIntegrationTests extends AbstractFleetTests {

	/**
	 * The kinds of the issues for each way in, by drill; in brackets if they name the job
	 * before it. A declared schedule has no payload. An event listener of Spring enqueues
	 * within the publisher's transaction, as the way "listener" does.
	 */
	private static final String TABLE = """
			way in         | throws    | hangs   | no handler | no worker          | unreadable | withdrawn
			job            | retrying  | hanging | unhandled  | unhandled          | retrying   | works
			delayed        | retrying  | hanging | unhandled  | stalled            | retrying   | works
			cron           | recurring | hanging | paused     | recurring          | works      | works
			every          | recurring | hanging | paused     | recurring          | works      | works
			fixed-delay    | retrying  | hanging | paused     | recurring          | works      | works
			overlapping    | retrying  | hanging | paused     | recurring          | works      | works
			put            | recurring | hanging | unhandled  | recurring          | recurring  | works
			no-catch-up    | recurring | hanging | recurring  | recurring          | recurring  | works
			event          | retrying  | hanging | unhandled  | stalled            | retrying   | works
			listener       | retrying  | hanging | unhandled  | unhandled          | retrying   | works
			latest         | failing   | hanging | unhandled  | unhandled          | retrying   | works
			dependent      | retrying  | hanging | unhandled  | (unhandled)        | retrying   | works
			child          | retrying  | hanging | unhandled  | (unhandled)        | retrying   | works
			batch          | retrying  | hanging | unhandled  | unhandled          | retrying   | works
			doomed:failure | retrying  | hanging | unhandled  | (failed+unhandled) | retrying   | works
			""";

	private static final Duration HALF_A_MINUTE = Duration.ofSeconds(30);

	private static final Duration FIVE_MINUTES = Duration.ofMinutes(5);

	private volatile Work work = () -> {
	};

	private Runnable eachStep = () -> {
	};

	private Instant stoppedAt;

	@BeforeEach
	void letEveryWayInSucceed() {
		this.fleet.startTwo(release(String.class));
		this.web.recurringJobs().put("put", "put", "x", Recurrence.every(Duration.ofSeconds(10)));
		this.web.recurringJobs().put("no-catch-up", "no-catch-up", "x", Recurrence.every(HALF_A_MINUTE).catchUp(false));
		this.stoppedAt = this.database.clock().now();
		submit();
		this.fleet.pass(Duration.ofSeconds(40));
		this.fleet.storeFigures();
		assertThat(outcomes().values()).containsOnly("works");
	}

	@Test
	void handlerAlwaysThrows() {
		this.work = () -> {
			throw new IllegalStateException("The provider is down");
		};
		this.eachStep = this::invokeLatest;
		drill("throws", FIVE_MINUTES);

		assertThat(this.fleet.issues())
			.filteredOn((issue) -> "every".equals(issue.type()) || "latest".equals(issue.type()))
			.extracting((issue) -> issue.details(ErrorGroup.class).orElseThrow().errorMessage())
			.containsOnly("The provider is down");
	}

	// The evidence is five minutes of silence.
	@Test
	void handlerHangs() {
		this.work = this.fleet::block;
		drill("hangs", Duration.ofMinutes(6));
	}

	@Test
	void releaseHasNoHandler() {
		this.fleet.stopAll();
		this.fleet.startTwo(helpers());
		drill("no handler", FIVE_MINUTES);
	}

	@Test
	void noWorkerRuns() {
		this.fleet.stopAll();
		drill("no worker", FIVE_MINUTES);
	}

	@Test
	void releaseCannotReadThePayload() {
		this.fleet.stopAll();
		this.fleet.startTwo(release(UUID.class));
		drill("unreadable", FIVE_MINUTES);
	}

	@Test
	void releaseIsWithdrawn() {
		Workhorse green = this.fleet.start(this.database.builder().workOn("green", 10).handlers(this::greenRelease));
		this.fleet.pass(Duration.ofMinutes(1));
		this.fleet.stop(green);
		this.fleet.pass(Duration.ofMinutes(3));
		drill("withdrawn", Duration.ofMinutes(2));
	}

	// Where work stops then depends on which other loop gets to it first.
	@ParameterizedTest
	@MethodSource("deadLoops")
	void loopHasDiedOnBothNodes(Class<?> loop, String way, String outcome) {
		this.fleet.kill(loop);
		submitAndPass(Duration.ofMinutes((loop == ResultRecorder.class) ? 6 : 5));

		assertThat(outcomes()).containsEntry(way, outcome).doesNotContainValue("nothing");
	}

	static List<Arguments> deadLoops() {
		return List.of(Arguments.of(QueueDispatcher.class, "job", "late"),
				Arguments.of(JobPromoter.class, "delayed", "stalled"),
				Arguments.of(EventDispatcher.class, "event", "stalled"),
				Arguments.of(RecurringDispatcher.class, "cron", "recurring"),
				// A claim can store the success of a plain job, but not that of a child.
				Arguments.of(ResultRecorder.class, "child", "hanging"), Arguments.of(Heartbeat.class, "job", "works"));
	}

	private void drill(String drill, Duration time) {
		submitAndPass(time);
		assertThat(outcomes()).containsExactlyEntriesOf(column(drill));
	}

	private void submitAndPass(Duration time) {
		this.stoppedAt = this.database.clock().now().plusSeconds(10);
		this.fleet.pass(Duration.ofSeconds(10), this::submit);
		this.fleet.pass(time.minusSeconds(10), this.eachStep);
		assertThat(this.fleet.issues()).extracting(Issue::nextStep).doesNotContain("");
	}

	private void submit() {
		this.web.queue().enqueue("job", "x");
		this.web.queue().enqueue("delayed", "x", EnqueueOptions.defaults().delay(HALF_A_MINUTE));
		this.web.conductor().emit("order.paid", "x");
		this.database.transaction().executeWithoutResult((status) -> this.web.queue().enqueue("listener", "x"));
		invokeLatest();
		this.web.queue()
			.enqueue("dependent", "x", EnqueueOptions.defaults().after(this.web.queue().enqueue("first", "x")));
		this.web.queue().enqueue("parent", "x");
		this.web.queue().enqueue("batch", "x");
		this.web.queue().enqueue("doomed", "x");
	}

	private void invokeLatest() {
		this.web.conductor().invoke("latest", "x", InvokeOptions.latest("key"));
	}

	private <P> List<HandlerDefinition> release(Class<P> payload) {
		List<HandlerDefinition> handlers = new ArrayList<>(helpers());
		for (String type : List.of("job", "delayed", "put", "no-catch-up", "listener", "latest", "dependent",
				"child")) {
			handlers.add(drilled(type, payload));
		}
		handlers.add(drilled("cron", payload).recurring(Recurrence.cron("0/30 * * * * *").zone("UTC")));
		handlers.add(drilled("every", payload).recurring(Recurrence.every(Duration.ofSeconds(10))));
		handlers.add(drilled("fixed-delay", payload).recurring(Recurrence.fixedDelay(HALF_A_MINUTE)));
		handlers.add(drilled("overlapping", payload).recurring(Recurrence.every(HALF_A_MINUTE).overlap(true)));
		handlers.add(drilled("event", payload).subscribedTo(Subscription.to("order.paid")));
		handlers.add(HandlerDefinition.ofBatch("batch", payload, 10, (items) -> this.work.run()));
		handlers.add(drilled("doomed", payload).asFailureHandler());
		return handlers;
	}

	private <P> HandlerDefinition drilled(String type, Class<P> payload) {
		return HandlerDefinition.of(type, payload, (value, job) -> {
			this.work.run();
			return "done";
		});
	}

	/** The handlers that lead to the dependent, the child and the failure job. */
	private static List<HandlerDefinition> helpers() {
		return List.of(HandlerDefinition.of("first", String.class, (value, job) -> value),
				HandlerDefinition.of("parent", String.class, (value, job) -> {
					job.invokeChild("child", "child", value);
					return job.awaitChild("child", String.class);
				}), HandlerDefinition.of("doomed", String.class, (value, job) -> {
					throw new PermanentFailureException("No such customer");
				}));
	}

	/** Moves the schedules to its own queue, where they fail, and narrows the filter. */
	private List<HandlerDefinition> greenRelease() {
		Recurrence yearly = Recurrence.cron("0 0 0 1 1 *").zone("UTC");
		return List.of(broken("cron").recurring(yearly),
				broken("every").recurring(Recurrence.every(Duration.ofSeconds(10)).queue("green")),
				broken("fixed-delay").recurring(Recurrence.fixedDelay(HALF_A_MINUTE).queue("green")),
				broken("event").subscribedTo(Subscription.to("order.paid").where("/tier", "\"gold\"")),
				broken("doomed"));
	}

	private Map<String, String> outcomes() {
		List<Issue> issues = this.fleet.issues();
		Map<String, String> outcomes = new LinkedHashMap<>();
		column("way in").keySet().forEach((way) -> outcomes.put(way, outcome(way, issues)));
		return outcomes;
	}

	private String outcome(String way, List<Issue> issues) {
		String kinds = kinds(issues, way);
		if (!kinds.isEmpty()) {
			return kinds;
		}
		// A schedule has recovered only if it still runs.
		boolean recurs = this.web.recurringJobs().find(way).isPresent();
		if (hasSucceeded(way, recurs ? this.database.clock().now().minusSeconds(60) : this.stoppedAt)) {
			return "works";
		}
		if (issues.stream().anyMatch((issue) -> issue.kind().equals("paused") && issue.nextStep().contains(way))) {
			return "paused";
		}
		if (issues.stream().anyMatch((issue) -> issue.kind().equals("late"))) {
			return "late";
		}
		String before = kinds(issues,
				Map.of("dependent", "first", "child", "parent", "doomed:failure", "doomed").getOrDefault(way, ""));
		return before.isEmpty() ? "nothing" : "(" + before + ")";
	}

	private static String kinds(List<Issue> issues, String type) {
		return issues.stream()
			.filter((issue) -> type.equals(issue.type()))
			.map(Issue::kind)
			.distinct()
			.sorted()
			.collect(Collectors.joining("+"));
	}

	private boolean hasSucceeded(String type, Instant since) {
		return this.database.jdbc()
			.queryForObject("""
					select count(*) > 0
					from workhorse.job join workhorse.job_outcome on job_id = id
					where type = ? and state = 'succeeded' and created_at >= cast(? as timestamptz)""", Boolean.class,
					type, since.toString());
	}

	private static Map<String, String> column(String name) {
		List<List<String>> rows = TABLE.lines().map((line) -> Arrays.asList(line.split(" *\\| *"))).toList();
		int index = rows.get(0).indexOf(name);
		Map<String, String> column = new LinkedHashMap<>();
		rows.stream().skip(1).forEach((row) -> column.put(row.get(0), row.get(index)));
		return column;
	}

	private interface Work {

		void run() throws Exception;

	}

}
