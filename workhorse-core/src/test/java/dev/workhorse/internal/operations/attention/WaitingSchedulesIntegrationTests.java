package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.handler.ChildOptions;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A run that may wait for ever stops its schedule, which is a warning.
 */
@Tag(Kind.EXHAUSTIVE)
class WaitingSchedulesIntegrationTests extends AbstractFleetTests {

	private static final Duration HOUR = Duration.ofHours(1);

	private static final Duration DAY = Duration.ofDays(1);

	private static final Recurrence HOURLY = Recurrence.every(HOUR);

	private static final EventMatch DELIVERED = EventMatch.of("delivered");

	private final HandlerDefinition awaiting = handler("import",
			(value, job) -> job.awaitEvent("file", DELIVERED, String.class));

	@Test
	void warningLastsUntilTheEventIsEmitted() {
		startFirstRun(HOUR, this.awaiting.recurring(HOURLY));
		this.fleet.jump(Duration.ofMinutes(59));
		assertThat(kinds()).isEmpty();
		this.fleet.jump(Duration.ofMinutes(1));
		assertWarningAbout(lastJob("import"));

		this.web.conductor().emit("delivered", "x");

		this.fleet.workUntil(() -> succeeded("import") == 1);
		assertThat(kinds()).isEmpty();
	}

	@Test
	void descendantIsNamedAndTheScheduleGoesOnOnceItsRunIsCancelled() {
		startFirstRun(HOUR, parent("sync", "shop").recurring(HOURLY), parent("shop", "import"), this.awaiting);
		this.fleet.jump(HOUR);
		assertWarningAbout(
				this.database.jdbc().queryForObject("select id from workhorse.job where type = 'import'", UUID.class));
		UUID run = lastJob("sync");

		this.web.jobs().cancel(run, new Audit("ada", "no file today"));

		assertThat(kinds()).isEmpty();
		this.fleet.jump(HOUR);
		assertThat(lastJob("sync")).isNotEqualTo(run);
	}

	@Test
	void fixedDelayMayWaitForAsLongAsItsDelay() {
		startFirstRun(Duration.ZERO, this.awaiting.recurring(Recurrence.fixedDelay(DAY)));
		this.fleet.jump(DAY.minus(HOUR));
		assertThat(kinds()).isEmpty();
		this.fleet.jump(HOUR);
		assertWarningAbout(lastJob("import"));
	}

	@Test
	void frequentScheduleMayWaitForAnHour() {
		startFirstRun(HOUR, this.awaiting.recurring(Recurrence.every(Duration.ofMinutes(10))));
		this.fleet.jump(Duration.ofMinutes(59));
		assertThat(kinds()).isEmpty();
	}

	@Test
	void waitThatHasCostNoRunIsQuietEvenAfterAnUnsuccessfulRun() {
		startFirstRun(DAY, this.awaiting.recurring(Recurrence.every(DAY)));
		this.fleet.jump(DAY);
		this.web.jobs().cancel(lastJob("import"), new Audit("ada", "no file today"));
		this.fleet.jump(DAY);
		this.fleet.jump(HOUR.multipliedBy(2));
		assertThat(kinds()).isEmpty();
	}

	@Test
	void sleepsTimeoutsAndOverlappingRunsAreQuiet() {
		HandlerDefinition sleeping = handler("remind", (value, job) -> {
			job.sleep("wait", DAY);
			return value;
		});
		HandlerDefinition timed = handler("ask", (value, job) -> job.awaitEvent("file", DELIVERED, String.class, DAY));
		this.fleet.start(List.of(sleeping.recurring(HOURLY), timed.recurring(HOURLY),
				parent("remind-all", "remind").recurring(HOURLY), parent("ask-all", "ask").recurring(HOURLY),
				this.awaiting.recurring(Recurrence.every(HOUR.multipliedBy(2)).overlap(true))));
		for (int hour = 0; hour < 5; hour++) {
			this.fleet.jump(HOUR);
			this.fleet.work();
			assertThat(kinds()).isEmpty();
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 10, 25, 39 })
	void pausedChildOfOneAmongManyTenantsIsAWarningUntilItIsResumed(int tenant) {
		QueuePart part = skipARun(HOURLY, tenant);
		assertThat(kinds()).containsExactlyInAnyOrder("paused", "recurring");
		assertThat(this.fleet.issues()).map(Issue::nextStep)
			.contains(NextStep.SCHEDULE_WAITING.text(lastJob("bill-all")));

		this.web.jobs().partPauses().resume(part, new Audit("ada", "paid"));

		this.fleet.workUntil(() -> succeeded("bill-all") == 1);
		assertThat(kinds()).isEmpty();
	}

	@Test
	void ownScheduleOfAPausedTenantIsQuiet() {
		skipARun(HOURLY.concurrencyKey("tenant-10"), 10);
		assertThat(kinds()).containsExactly("paused");
	}

	private QueuePart skipARun(Recurrence recurrence, int pausedTenant) {
		List<String> tenants = IntStream.range(10, 40).mapToObj((number) -> "tenant-" + number).toList();
		QueuePart part = QueuePart.ofTypeAndKey("default", "bill", "tenant-" + pausedTenant);
		this.web.jobs().partPauses().pause(part, new Audit("ada", "unpaid"));
		this.fleet.start(List.of(working("bill"), handler("bill-all", (value, job) -> {
			tenants.forEach(
					(tenant) -> job.invokeChild(tenant, "bill", "x", ChildOptions.defaults().concurrencyKey(tenant)));
			return job.awaitAll(tenants, String.class);
		}).recurring(recurrence)));
		this.fleet.jump(HOUR);
		this.fleet.workUntil(() -> succeeded("bill") == 29 && this.database.count("job_wait") > 0);
		this.fleet.jump(HOUR.plusMinutes(1));
		return part;
	}

	@Test
	void overdueScheduleStaysAnError() {
		startFirstRun(HOUR, this.awaiting.recurring(HOURLY));
		this.fleet.jump(HOUR);
		this.fleet.stopAll();
		this.fleet.jump(HOUR.multipliedBy(2));
		assertThat(summaries()).containsExactly("import is overdue");
	}

	private void startFirstRun(Duration dueIn, HandlerDefinition... handlers) {
		this.fleet.start(List.of(handlers));
		this.fleet.jump(dueIn);
		this.fleet.workUntil(() -> this.database.count("job_wait") == handlers.length);
	}

	private void assertWarningAbout(UUID job) {
		assertThat(kinds()).containsExactly("recurring");
		assertThat(this.fleet.issues().get(0).nextStep()).isEqualTo(NextStep.SCHEDULE_WAITING.text(job));
	}

	private UUID lastJob(String schedule) {
		return this.web.recurringJobs().find(schedule).orElseThrow().lastJob().id();
	}

	private static HandlerDefinition parent(String type, String child) {
		return handler(type, (value, job) -> {
			job.invokeChild("child", child, "x");
			return job.awaitChild("child", String.class);
		});
	}

}
