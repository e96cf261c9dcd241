package dev.workhorse.internal.search;

import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.SearchHit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Finds the jobs that share a job's concurrency key, and acts on them.
 */
class KeySearchIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	KeySearchIntegrationTests() {
		super(database);
	}

	@Test
	void findsAndCountsTheJobsWithExactlyThatKeyInAnyState() {
		UUID done = run("work", NOW.concurrencyKey("acme"));
		UUID elsewhere = enqueue("work", NOW.concurrencyKey("acme").queue("other"));
		UUID dependent = enqueue("work", NOW.concurrencyKey("acme").after(elsewhere));
		List.of("Acme", "acme ", "acme east").forEach((key) -> enqueue("work", NOW.concurrencyKey(key)));
		enqueue("work", NOW.tags("acme"));
		assertThat(ids(keyOf(done))).containsExactly(dependent, elsewhere, done);
		assertThat(ids(keyOf(dependent).waitingToRun())).containsExactly(dependent, elsewhere);
		assertThat(ids(SearchCriteria.ALL.inQueue("other").withConcurrencyKeyOf(done))).containsExactly(elsewhere);
		assertThat(this.jobs.catalog().count(keyOf(done)).all().jobs()).isEqualTo(3);
	}

	@Test
	void purgeReachesOnlyTheKeyAlthoughItRemovesTheJobThatNamesIt() {
		UUID first = enqueue("work", NOW.concurrencyKey("acme"));
		enqueue("work", NOW.concurrencyKey("acme"));
		UUID other = enqueue("work", NOW.concurrencyKey("globex"));
		UUID keyless = enqueue("work", NOW);
		this.jobs.completeBulk(this.jobs.prepareBulk(BulkAction.purge(), keyOf(first)).id(), ADA);
		assertThat(ids(SearchCriteria.ALL.in(JobState.READY))).containsExactly(keyless, other);
	}

	@Test
	void refusesAJobThatIsGoneErasedOrWithoutAKey() {
		UUID erased = run("work", NOW.concurrencyKey("acme"));
		apply(BulkAction.erase(), erased);
		for (UUID job : List.of(new UUID(0, 1), erased, enqueue("work", NOW))) {
			assertInvalid(() -> ids(keyOf(job)), "keyOf");
			assertInvalid(() -> this.jobs.catalog().count(keyOf(job)), "keyOf");
			assertInvalid(() -> this.jobs.prepareBulk(BulkAction.cancel(), keyOf(job)), "keyOf");
		}
	}

	@Test
	void refusesAnErasure() {
		UUID job = enqueue("work", NOW.concurrencyKey("acme"));
		assertInvalid(() -> this.jobs.prepareBulk(BulkAction.erase(), keyOf(job)), "the concurrency key of a job");
	}

	private static void assertInvalid(Runnable call, String cause) {
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(call::run).withMessageContaining(cause);
	}

	private static SearchCriteria keyOf(UUID job) {
		return SearchCriteria.ALL.withConcurrencyKeyOf(job);
	}

	private List<UUID> ids(SearchCriteria search) {
		return this.jobs.search(search, null, 10).hits().stream().map(SearchHit::id).toList();
	}

}
