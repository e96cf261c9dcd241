package dev.workhorse;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.conductor.InvokeOutcome;
import dev.workhorse.conductor.InvokeRequest;
import dev.workhorse.conductor.InvokeResult;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.operations.reports.StarterWiring;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.LiveKey;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A {@link JobType} names the queue of its jobs.
 */
class TypeQueuesIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private static final HandlerDefinition MAIL = HandlerDefinition.of(Mail.class, (mail, job) -> job.queue());

	private Workhorse node = database.builder().build();

	@AfterEach
	void stop() {
		this.node.stop(Duration.ZERO);
	}

	@Test
	void requestsGoThereWithoutAHandlerOnTheNode() {
		List<UUID> jobs = List.of(this.node.queue().enqueue(new Mail("a")),
				this.node.queue().enqueueAll(List.of(new EnqueueRequest("mail.send", new Mail("b")))).get(0).jobId(),
				this.node.conductor().invoke("mail.send", new Mail("c")),
				this.node.conductor()
					.invokeAll(List.of(new InvokeRequest("mail.send", new Mail("d"), InvokeOptions.defaults())))
					.get(0)
					.jobId());
		assertThat(jobs).extracting(this::queueOf).containsOnly("mail");
		UUID callback = this.node.workflows()
			.enqueueGroup(new EnqueueRequest("mail.send", new Mail("e")),
					List.of(new EnqueueRequest("mail.send", new Mail("f"))))
			.jobId();
		assertThat(queueOf(callback)).isEqualTo("mail");
		assertThat(queueOf(this.node.queue().enqueue(new Mail("f")))).isEqualTo("mail");
		this.node.recurringJobs().put("digest", "mail.send", new Mail("g"), Recurrence.every(Duration.ofDays(1)));
		assertThat(this.node.recurringJobs().find("digest").orElseThrow().queue()).isEqualTo("mail");
	}

	@Test
	void optionWinsAndAnotherTypeIsUnaffected() {
		assertThat(queueOf(this.node.queue().enqueue(new Mail("h"), EnqueueOptions.defaults().queue("default"))))
			.isEqualTo("default");
		assertThat(queueOf(this.node.queue().enqueue("mail.archive", new Mail("i")))).isEqualTo("default");
	}

	@Test
	void handlerGivesItToChildrenSchedulesAndUntypedPayloads() {
		start(database.builder()
			.manual()
			.handler(MAIL.recurring(Recurrence.every(Duration.ofDays(1))))
			.handler(HandlerDefinition.of("parent", String.class,
					(text, job) -> job.invokeChild("mail", "mail.send", new Mail(text)))));
		UUID parent = this.node.queue().enqueue("parent", "j");
		assertThat(this.node.run(parent)).isPresent();
		assertThat(queueOf(this.node.jobs().steps(parent).get(0).jobId())).isEqualTo("mail");
		assertThat(this.node.recurringJobs().find("mail.send").orElseThrow().queue()).isEqualTo("mail");
		assertThat(queueOf(this.node.queue().enqueue("mail.send", Map.of("to", "k")))).isEqualTo("mail");
	}

	@Test
	void addingOrChangingItLeavesStoredKeysInForce() {
		UUID job = this.node.queue().enqueue(new EarlierMail("l"));
		assertThat(this.node.queue().enqueue(new Mail("l"))).isEqualTo(job);
		assertThat(this.node.queue()
			.enqueueAll(List.of(new EnqueueRequest("mail.send", new LaterMail("l"))))
			.get(0)
			.jobId()).isEqualTo(job);
		assertThat(queueOf(job)).isEqualTo("default");
	}

	@Test
	void repeatMayLeaveOutTheQueueThatItsTypeNowNames() {
		UUID job = this.node.queue().enqueue(new EarlierMail("m"), EnqueueOptions.defaults().queue("mail"));
		assertThat(this.node.queue().enqueue(new Mail("m"))).isEqualTo(job);
	}

	@Test
	void dedupeKeysAndSlotsOutliveAChange() {
		UUID job = this.node.conductor().invoke("mail.send", new EarlierMail("customer-4711"));
		assertThat(this.node.conductor()
			.invokeWithResult("mail.send", new Mail("customer-4711"), InvokeOptions.defaults()))
			.isEqualTo(new InvokeResult(job, InvokeOutcome.UPDATED));
		assertThat(queueOf(job)).isEqualTo("mail");
		assertThat(this.node.jobs().findKeys("mail.send", "customer-4711")).extracting(LiveKey::jobId)
			.containsExactly(job);
		InvokeOptions throttle = InvokeOptions.throttle(Duration.ofDays(365));
		assertThat(this.node.conductor().invoke("mail.send", new Mail("n"), throttle)).isNotNull();
		assertThat(this.node.conductor().invoke("mail.send", new LaterMail("n"), throttle)).isNull();
	}

	@Test
	void searchFindsItsDedupeKey() {
		UUID job = this.node.conductor().invoke("mail.send", new Mail("o"), InvokeOptions.latest("customer-4712"));
		assertThat(this.node.jobs().search(JobSearch.all().matching("customer-4712"), null, 10).hits())
			.extracting(SearchHit::id)
			.containsExactly(job);
	}

	@Test
	void nodeWithTheHandlerWorksOnIt() {
		start(database.builder().handler(MAIL));
		UUID job = this.node.queue().enqueue(new Mail("p"));
		Polling.await("the mail").until(() -> this.node.jobs().find(job).orElseThrow().state() == JobState.SUCCEEDED);
		assertThat(Internals.of(this.node).workerStatus().slots()).isEqualTo(20);
	}

	@Test
	void configuredQueueKeepsItsSettings() {
		start(database.builder().manual().handler(MAIL).workOn("mail", 0));
		assertThat(Internals.of(this.node).workerStatus().inFlight()).containsOnlyKeys("default");
		start(database.builder().manual().handler(MAIL).workOn("mail", 2));
		assertThat(Internals.of(this.node).workerStatus().slots()).isEqualTo(12);
	}

	@Test
	void placeholderIsResolvedOrNamed() {
		HandlerDefinition sms = HandlerDefinition.of(Sms.class, (payload, job) -> null);
		WorkhorseBuilder builder = database.builder().manual().handler(sms);
		StarterWiring.of(builder).placeholders((text) -> text.replace("${sms.queue}", "texts"));
		start(builder);
		assertThat(queueOf(this.node.queue().enqueue(new Sms("q")))).isEqualTo("texts");
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> start(database.builder().manual().handler(sms)))
			.withMessageContainingAll("queue of @JobType on " + Sms.class.getName(), "resolvable");
		StarterWiring.of(builder).placeholders((text) -> "x".repeat(257));
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> start(builder))
			.withMessageContainingAll("queue of @JobType", "256");
	}

	private void start(WorkhorseBuilder builder) {
		stop();
		this.node = builder.build();
		this.node.start();
	}

	private String queueOf(UUID job) {
		return this.node.jobs().find(job).orElseThrow().queue();
	}

	@JobType("mail.send")
	record EarlierMail(@JobKey String to) {
	}

	@JobType(value = "mail.send", queue = "mail")
	record Mail(@JobKey String to) {
	}

	@JobType(value = "mail.send", queue = "outbox")
	record LaterMail(@JobKey String to) {
	}

	@JobType(value = "sms.send", queue = "${sms.queue}")
	record Sms(String to) {
	}

}
