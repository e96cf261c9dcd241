package dev.workhorse.internal.operations.start;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.operations.start.StartResult.Outcome;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.TimelineEntry;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for copies of a job that has failed at a descendant. An order starts a shipment,
 * which starts a mail.
 */
@Tag(Kind.EXHAUSTIVE)
class CopiedFamiliesIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private static final Audit ADA = new Audit("ada", "by hand");

	private final List<String> mails = new ArrayList<>();

	private boolean mailIsDown = true;

	private UUID latestMail;

	private final Workhorse node = database.builder()
		.manual()
		.maxAttempts(1)
		.handler(parent("order", "shipment"))
		.handler(parent("shipment", "mail"))
		.handler(HandlerDefinition.of("notice", String.class, (to, job) -> job.invokeChild("child", "mail", to)))
		.handler(HandlerDefinition.of("mail", String.class, (to, job) -> {
			this.latestMail = job.jobId();
			if (this.mailIsDown) {
				throw new PermanentFailureException("The mail server is down");
			}
			return this.mails.add(to);
		}))
		.build();

	@BeforeEach
	void start() {
		database.jobs().dismissAll(DeadLetterFilter.all(), ADA, false);
		this.node.start();
	}

	@AfterEach
	void stop() {
		this.node.stop(Duration.ZERO);
	}

	@ParameterizedTest
	@ValueSource(strings = { "shipment", "order" })
	void runningAllDeadLettersAfterACopySendsOneMailAndSparesOtherOrders(String type) {
		UUID order = run(type, "grace");
		run(type, "alan");
		copy(order, "grace");
		retryAll();
		assertThat(this.mails).containsExactly("grace", "alan");
	}

	@Test
	void childThatWasStartedOverAndFailedAgainIsDismissed() {
		UUID order = run("order", "grace");
		database.jobs().redrive(this.latestMail, database.unique("redrive"), ADA);
		drain();
		copy(order, "grace");
		retryAll();
		assertThat(this.mails).containsExactly("grace");
	}

	@Test
	void copyOfTheChildLeavesItsParentsOpenAndSendsOneMail() {
		UUID order = run("order", "grace");
		copy(this.latestMail, "grace");
		retryAll();
		assertThat(this.mails).containsExactly("grace");
		assertThat(database.jobs().find(order).orElseThrow().isDismissed()).isFalse();
	}

	@Test
	void copyOfASuccessDismissesNoChild() {
		UUID notice = run("notice", "grace");
		copy(notice, "alan");
		retryAll();
		assertThat(this.mails).containsExactly("alan", "grace");
		assertThat(copiesOf(notice)).isEmpty();
	}

	@Test
	void familyNamesEachCopyEvenIfItsParentWasDismissedBefore() {
		UUID order = run("order", "grace");
		UUID mail = this.latestMail;
		database.jobs().dismiss(order, ADA);
		List<UUID> copies = List.of(copy(order, "grace"), copy(order, "alan"));
		retryAll();
		assertThat(this.mails).containsExactly("grace", "alan");
		assertThat(List.of(order, mail)).allSatisfy((job) -> {
			assertThat(copiesOf(job)).isEqualTo(copies);
			assertThat(database.jobs().timeline(job)).extracting(TimelineEntry::kind).containsOnlyOnce("dismissed");
		});
	}

	@Test
	void timelineOfACopiedDeadLetterStillEndsWithWhoDismissedIt() {
		UUID order = run("order", "grace");
		copy(order, "alan");
		assertThat(database.jobs().timeline(order)).last()
			.extracting(TimelineEntry::kind, TimelineEntry::by)
			.containsExactly("dismissed", "ada");
	}

	@Test
	void retryByIdStillRunsTheWholeFamily() {
		UUID order = run("order", "grace");
		copy(order, "alan");
		database.jobs().retry(order, database.unique("retry"), ADA);
		drain();
		assertThat(this.mails).containsExactly("alan", "grace");
		assertThat(database.jobs().find(order).orElseThrow().state()).isEqualTo(JobState.SUCCEEDED);
	}

	private static HandlerDefinition parent(String type, String childType) {
		return HandlerDefinition.of(type, String.class, (to, job) -> {
			job.invokeChild("child", childType, to);
			return job.awaitChild("child", Boolean.class);
		});
	}

	private static List<UUID> copiesOf(UUID job) {
		return database.jobs()
			.timeline(job)
			.stream()
			.filter((entry) -> entry.kind().equals("replaced-by-copy"))
			.map((entry) -> UUID.fromString(entry.reason()))
			.toList();
	}

	private UUID run(String type, String to) {
		UUID job = this.node.queue().enqueue(type, to);
		drain();
		return job;
	}

	private UUID copy(UUID original, String to) {
		this.mailIsDown = false;
		String type = database.jobs().find(original).orElseThrow().type();
		StartResult result = Internals.of(this.node)
			.jobStarts()
			.start(new StartRequest(database.unique("copy"), type, '"' + to + '"', original, false, null, ADA));
		assertThat(result.outcome()).isEqualTo(Outcome.CREATED);
		drain();
		return result.jobId();
	}

	private void retryAll() {
		database.jobs().retryAll(DeadLetterFilter.all(), database.unique("retry"), ADA, false);
		drain();
	}

	private void drain() {
		boolean ran = true;
		while (ran) {
			ran = this.node.runNext().isPresent();
		}
	}

}
