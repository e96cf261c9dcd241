package dev.workhorse;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.conductor.InvokeOutcome;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.Subscription;
import dev.workhorse.internal.api.PayloadType;
import dev.workhorse.operations.Audit;
import dev.workhorse.runtime.Workhorse;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests of jobs whose type and key are named by the payload's class.
 */
class TypedJobsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final Queue queue = database.queue();

	private final Conductor conductor = database.conductor();

	@Test
	void payloadIsAcceptedOnceForItsKeyInTheScopeOfItsType() {
		UUID job = this.queue.enqueue(new CaptureInvoice(4711, "12.50"));
		assertThat(this.queue.enqueue(new CaptureInvoice(4711, "12.50"))).isEqualTo(job);
		assertThat(this.queue.enqueue(new CaptureInvoice(4712, "12.50"))).isNotEqualTo(job);
		assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
			.isThrownBy(() -> this.queue.enqueue(new CaptureInvoice(4711, "13")))
			.satisfies((ex) -> assertThat(ex.fields()).containsExactly("payload"));
		assertThat(database.jdbc()
			.queryForMap("select type, key_scope, key_window_ms from workhorse.job where id = ?", job))
			.containsEntry("type", "invoice.capture")
			.containsEntry("key_scope", "invoice.capture")
			.containsEntry("key_window_ms", Duration.ofDays(90).toMillis());
	}

	@Test
	void typeAsTextIsTheSameJob() {
		UUID job = this.queue.enqueue(new CaptureInvoice(1, "1"));
		assertThat(this.queue.enqueue("invoice.capture", new CaptureInvoice(1, "1"))).isEqualTo(job);
		assertThat(this.queue.enqueue("invoice.capture", new CaptureInvoice(1, "1"), EnqueueOptions.defaults()))
			.isEqualTo(job);
		assertThat(
				this.queue.enqueueAll(List.of(EnqueueRequest.of(new CaptureInvoice(1, "1"), EnqueueOptions.defaults())))
					.get(0)
					.jobId())
			.isEqualTo(job);
	}

	@Test
	void optionsNameAnotherKeyOrNone() {
		UUID job = this.queue.enqueue(new CaptureInvoice(2, "1"));
		UUID other = this.queue.enqueue(new CaptureInvoice(2, "1"), EnqueueOptions.idempotencyKey("another key"));
		UUID none = this.queue.enqueue(new CaptureInvoice(2, "1"), EnqueueOptions.withoutKey());
		assertThat(List.of(job, other, none)).doesNotHaveDuplicates();
		assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
			.isThrownBy(() -> this.queue.enqueue(new CaptureInvoice(2, "1"), EnqueueOptions.defaults().queue("other")))
			.satisfies((ex) -> assertThat(ex.fields()).containsExactly("queue"));
	}

	@Test
	void severalPartsAreOneKeyInTheOrderOfTheirNames() {
		Instant day = Instant.parse("2026-03-01T00:00:00Z");
		UUID job = this.queue.enqueue(new Report(day, Region.NORTH));
		assertThat(this.queue.enqueue(new Report(day, Region.NORTH))).isEqualTo(job);
		assertThat(this.queue.enqueue(new Report(day, Region.SOUTH))).isNotEqualTo(job);
		assertThat(PayloadType.of(Report.class).key(new Report(day, Region.NORTH)))
			.isEqualTo("[\"2026-03-01T00:00:00Z\",\"NORTH\"]");
	}

	@Test
	void invokeMeansTheLatestOfItsKey() {
		UUID job = this.conductor.invoke(new CaptureInvoice(3, "1"));
		assertThat(this.conductor.invoke(new CaptureInvoice(3, "2"))).isEqualTo(job);
		assertThat(this.conductor
			.invokeWithResult("invoice.capture", new CaptureInvoice(3, "3"), InvokeOptions.dedupeKey("3"))
			.outcome()).isEqualTo(InvokeOutcome.UPDATED);
		assertThat(this.conductor.invoke(new CaptureInvoice(3, "4"), InvokeOptions.withoutKey())).isNotEqualTo(job);
	}

	@Test
	void keyOfThePayloadAppliesOnlyToRequests() {
		CaptureInvoice invoice = new CaptureInvoice(5, "1");
		Workhorse workhorse = database.builder()
			.manual()
			.handler(HandlerDefinition.of("parent", String.class, (payload, job) -> {
				job.emit("invoice.due", invoice);
				return List.of(job.invokeChild("one", "invoice.capture", invoice),
						job.invokeChild("two", "invoice.capture", invoice));
			}))
			.handler(HandlerDefinition.of("due", CaptureInvoice.class, (payload, job) -> {
				throw new PermanentFailureException("not today");
			}).subscribedTo(Subscription.to("invoice.due")))
			.build();
		workhorse.start();
		workhorse.run(this.queue.enqueue("parent", "x"));
		UUID ofEvent = workhorse.runNext().orElseThrow().jobId();
		workhorse.jobs().redrive(ofEvent, "again", new Audit("ada", "a day later"));
		workhorse.stop(Duration.ZERO);
		assertThat(database.count("job where payload @> '{\"invoiceId\": 5}' and key_hash is null")).isEqualTo(4);
		assertThat(this.queue.enqueueWithResult(invoice, EnqueueOptions.defaults()).outcome())
			.isEqualTo(EnqueueOutcome.ACCEPTED);
	}

	@Test
	void jobWithoutPayloadNeedsOnlyItsType() {
		UUID job = this.queue.enqueue("nothing", EnqueueOptions.defaults().priority(3));
		assertThat(this.queue.enqueue("nothing")).isNotEqualTo(job);
		assertThat(this.conductor.invoke("nothing")).isNotEqualTo(this.conductor.invoke("nothing"));
		assertThat(database.jdbc()
			.queryForObject("select payload::text from workhorse.job where id = ?", String.class, job))
			.isEqualTo("null");
	}

	@Test
	void delayIsCountedFromTheRequestAndComparedAsItWasGiven() {
		EnqueueOptions later = EnqueueOptions.idempotencyKey("later").delay(Duration.ofHours(2));
		UUID job = this.queue.enqueue("type", "1", later);
		assertThat(database.jdbc()
			.queryForObject("select extract(epoch from job_run.run_at - created_at)::integer from workhorse.job_run "
					+ "join workhorse.job on id = job_id where id = ?", Integer.class, job))
			.isEqualTo(7_200);
		assertThat(this.queue.enqueue("type", "1", later)).isEqualTo(job);
		assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
			.isThrownBy(() -> this.queue.enqueue("type", "1", EnqueueOptions.idempotencyKey("later")))
			.satisfies((ex) -> assertThat(ex.fields()).containsExactly("delay"));
	}

	@Test
	void whatCannotBeUsedIsRefusedWithItsPlace() {
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> this.queue.enqueue(new Plain("x")))
			.withMessageContaining("@JobType");
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> this.queue.enqueue(new WithDoubleKey(1.5)))
			.withMessageContaining("amount");
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> this.queue.enqueue(new WithTextKey(null)))
			.withMessageContaining("name")
			.withMessageContaining("null");
	}

	@JobType(value = "invoice.capture", ttl = "P90D")
	record CaptureInvoice(@JobKey long invoiceId, String amount) {
	}

	@JobType("report")
	record Report(@JobKey Instant day, @JobKey Region region) {
	}

	enum Region {

		NORTH, SOUTH

	}

	record Plain(String text) {
	}

	@JobType("double")
	record WithDoubleKey(@JobKey double amount) {
	}

	@JobType("text")
	record WithTextKey(@JobKey @Nullable String name) {
	}

}
