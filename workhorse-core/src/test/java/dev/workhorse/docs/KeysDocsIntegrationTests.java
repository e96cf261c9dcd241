package dev.workhorse.docs;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueKey;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Idempotency;
import dev.workhorse.KeyMode;
import dev.workhorse.Queue;
import dev.workhorse.Throttle;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.CancelOutcome;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.KeyExplanation;
import dev.workhorse.operations.LiveKey;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Kind.DOCS)
class KeysDocsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final Queue queue = database.queue();

	private final Jobs jobs = database.jobs();

	@Test
	void previewShowsLittle() {
		assertThat(EnqueueKey.of("4711").preview()).isEqualTo("••••");
		assertThat(EnqueueKey.of("order-471100").preview()).isEqualTo("or…0");
		assertThat(EnqueueKey.of("tok_live_0123456789abcdef").preview()).isEqualTo("tok_…ef");
	}

	@Test
	void documentedStatementForgetsTheSecretOfKeys() {
		this.queue.enqueue("charge", 1, EnqueueOptions.idempotencyKey("any"));
		String page = Docs.page("operating/configuration.md");
		String sql = page.substring(page.indexOf("```sql\n") + 7);
		database.jdbc().execute(sql.substring(0, sql.indexOf("```")));
		assertThat(database.jdbc().queryForList("select check_value from workhorse.key_secret", byte[].class))
			.containsExactly((byte[]) null);
	}

	@Test
	void explainForetellsWhatEachRequestWouldGet() {
		String key = "payment-1001-explain";
		UUID job = this.queue.enqueue("charge", 10, EnqueueOptions.idempotency(Idempotency.key(key).scope("payments")));
		KeyExplanation explanation = this.jobs.explain("payments", key);
		KeyExplanation.Holder holder = explanation.holder(); // null if nobody holds it
		KeyExplanation.Forecast forecast = explanation.forecasts().get(KeyMode.IDEMPOTENCY);
		// sameRequest: "replayed", otherRequest: "conflict"
		assertThat(Objects.requireNonNull(holder).jobId()).isEqualTo(job);
		assertThat(forecast).isEqualTo(new KeyExplanation.Forecast("replayed", "conflict"));
		database.clock().advance(Duration.ofHours(24));
		KeyExplanation later = this.jobs.explain("payments", key);
		assertThat(Objects.requireNonNull(later.holder()).live()).isFalse();
		assertThat(later.forecasts().values()).containsOnly(new KeyExplanation.Forecast("accepted", "accepted"));
	}

	@Test
	void releasedKeyIsFreeAndItsJobGoesOn() {
		String key = "payment-1002-release";
		EnqueueOptions once = EnqueueOptions.idempotency(Idempotency.key(key).scope("payments"));
		UUID job = this.queue.enqueue("charge", 10, once);
		boolean held = this.jobs.release("payments", key, new Audit("ada", "Customer asked to be charged again"));
		assertThat(held).isTrue();
		EnqueueResult next = this.queue.enqueueWithResult("charge", 10, once);
		assertThat(next.outcome()).isEqualTo(EnqueueOutcome.ACCEPTED);
		assertThat(find(job).state()).isEqualTo(JobState.READY);
		assertThat(note(job)).contains("ada").contains("charged again");
	}

	@Test
	void holderIsFoundByTheScopeOfItsKey() {
		// tag::find[]
		Idempotency key = Idempotency.key("order-4711").scope("tenant-7/billing");
		UUID job = this.queue.enqueue("order.bill", 4711, EnqueueOptions.idempotency(key));

		List<LiveKey> held = this.jobs.findKeys("tenant-7/billing", "order-4711");
		// one entry, with that job's id and the time at which the key expires
		// end::find[]
		assertThat(held).singleElement().returns(job, LiveKey::jobId).extracting(LiveKey::expiresAt).isNotNull();
	}

	@Test
	void jobThatIsCancelledBeforeItsStartFreesItsKey() {
		EnqueueOptions once = EnqueueOptions.idempotencyKey("payment-1003-cancel");
		UUID jobId = this.queue.enqueue("charge", 10, once);
		CancelOutcome outcome = this.jobs.cancel(jobId, new Audit("ada", "Ordered by mistake"));
		assertThat(outcome).isEqualTo(CancelOutcome.CANCELLED);
		assertThat(find(jobId).state()).isEqualTo(JobState.CANCELLED);
		assertThat(this.queue.enqueueWithResult("charge", 10, once).outcome()).isEqualTo(EnqueueOutcome.ACCEPTED);
	}

	@Test
	void debouncedJobThatIsMadeDueGivesUpItsKey() {
		EnqueueOptions debounced = EnqueueOptions
			.debounce(Debounce.reset("product-1", Duration.ofHours(1)).withoutFollowUp());
		UUID jobId = this.queue.enqueue("index", 1, debounced);
		boolean wasScheduled = this.jobs.runNow(jobId, new Audit("ada", "Needed for the demo"));
		assertThat(wasScheduled).isTrue();
		assertThat(find(jobId).state()).isEqualTo(JobState.READY);
		assertThat(this.queue.enqueueWithResult("index", 2, debounced).outcome()).isEqualTo(EnqueueOutcome.ACCEPTED);
	}

	@Test
	void otherModesKeepTheirKeyWhenMadeDue() {
		EnqueueOptions throttled = EnqueueOptions.throttle(Throttle.key("product-2", Duration.ofHours(1)))
			.runAt(Instant.now().plusSeconds(600));
		UUID jobId = this.queue.enqueue("index", 1, throttled);
		assertThat(this.jobs.runNow(jobId, new Audit("ada", "Cannot wait"))).isTrue();
		assertThat(this.jobs.runNow(jobId, new Audit("ada", "Cannot wait"))).isFalse();
		assertThat(this.queue.enqueueWithResult("index", 1, throttled))
			.isEqualTo(new EnqueueResult(jobId, EnqueueOutcome.COALESCED));
	}

	@Test
	void purgeRemovesWaitingJobsWithTheirKeys() {
		EnqueueOptions once = EnqueueOptions.idempotencyKey("line-1").queue("imports");
		UUID jobId = this.queue.enqueue("import", 1, once);
		long removed = this.jobs.purge("imports", new Audit("ada", "Imported the wrong file"));
		assertThat(removed).isOne();
		assertThat(this.jobs.find(jobId)).isEmpty();
		assertThat(this.queue.enqueueWithResult("import", 1, once).outcome()).isEqualTo(EnqueueOutcome.ACCEPTED);
		assertThat(note(jobId)).contains("wrong file");
	}

	private JobDetails find(UUID job) {
		return this.jobs.find(job).orElseThrow();
	}

	private static String note(UUID job) {
		return Objects.requireNonNull(database.jdbc()
			.queryForObject("select details::text from workhorse.job_event where job_id = ?", String.class, job));
	}

}
