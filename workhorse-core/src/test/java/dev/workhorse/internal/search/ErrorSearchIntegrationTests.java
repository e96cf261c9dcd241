package dev.workhorse.internal.search;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.internal.json.HeapShare;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.operations.SearchStep;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

/**
 * {@link JobSearch#matchingError}.
 */
class ErrorSearchIntegrationTests extends AbstractStoreTests {

	private static final JobSearch QUOTA = JobSearch.all().matchingError("quota  EXCEEDED");

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	ErrorSearchIntegrationTests() {
		super(database);
		handle("quota", (payload, job) -> {
			if (this.down) {
				throw new IllegalStateException("429: Quota exceeded.");
			}
			return null;
		});
		handle("wrapped", (payload, job) -> {
			throw new UncheckedIOException("Upload failed", new IOException("quota exceeded"));
		});
		handle("later", (payload, job) -> {
			throw RetryLaterException.withoutAttempt("quota exceeded", DAY);
		});
	}

	@Test
	void findsMessagesOfFailuresCausesAndPostponementsAlsoAfterASuccess() {
		UUID failed = run("quota", NOW);
		UUID healed = run("quota", TWICE);
		UUID wrapped = run("wrapped", NOW);
		UUID postponed = run("later", NOW);
		run("call", NOW.tags("quota exceeded"));
		this.down = false;
		advanceAndRun(HOUR);
		assertThat(state(healed)).isEqualTo(JobState.SUCCEEDED);
		assertThat(hits(QUOTA)).extracting(SearchHit::id, SearchHit::matchedBy)
			.containsExactlyInAnyOrder(tuple(failed, "error.message"), tuple(healed, "error.message"),
					tuple(wrapped, "error.stack"), tuple(postponed, "error.message"));
		assertThat(this.jobs.catalog().count(SearchCriteria.of(QUOTA)).in(JobState.FAILED).jobs()).isEqualTo(2);
		assertThat(this.jobs.prepareBulk(BulkAction.retry(), QUOTA).total()).isEqualTo(2);
	}

	@ParameterizedTest
	@ValueSource(strings = { "quot", "ErrorSearchIntegrationTests", "IOException", "UncheckedIOException" })
	void partsOfWordsFramesAndClassesAreNoMatch(String text) {
		run("wrapped", NOW);
		assertThat(hits(JobSearch.all().matchingError(text))).isEmpty();
	}

	@Test
	void maskedErrorsAreSkipped() {
		UUID plain = run("quota", NOW);
		UUID wrapped = run("wrapped", NOW);
		assertThat(this.jobs
			.search(SearchCriteria.ALL.matchingError("quota", (path, value) -> path.equals("error.message")), null, 100)
			.hits()).extracting(SearchHit::id).containsExactly(plain);
		assertThat(this.jobs
			.search(SearchCriteria.ALL.matchingError("quota", (path, value) -> path.equals("error.stack")), null, 100)
			.hits()).extracting(SearchHit::id).containsExactly(wrapped);
	}

	@Test
	void otherSearchesAndErasuresDoNotReachErrors() {
		run("quota", NOW);
		JobSearch released = JobSearch.all().matching("quota exceeded").inPayloads();
		assertThat(hits(released)).isEmpty();
		assertThat(this.jobs.prepareBulk(BulkAction.erase(), released).total()).isZero();
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> this.jobs.prepareBulk(BulkAction.erase(), QUOTA));
	}

	@Test
	void neitherTextReplacesTheOther() {
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> QUOTA.matching("order"));
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> JobSearch.all().matching("order").matchingError("quota"));
	}

	@Test
	@Tag(Kind.COST)
	void stepEndsAtItsBudgetAndTheNextOneGoesOn() {
		UUID older = run("quota", NOW);
		database.clock().advance(HOUR);
		UUID large = run("call", NOW);
		database.jdbc()
			.update("update workhorse.job_outcome set error = error || jsonb_build_object('message', repeat('x', ?)) where job_id = ?",
					HeapShare.MAX_STATEMENT_BYTES, large);
		SearchStep first = this.jobs.search(QUOTA, null, 10);
		assertThat(first.hits()).isEmpty();
		assertThat(this.jobs.search(QUOTA, first.next(), 10).hits()).extracting(SearchHit::id).containsExactly(older);
	}

	@Test
	void onlyTheLatestErrorsOfAJobAreRead() {
		UUID job = run("quota", TWICE);
		database.jdbc().update("""
				insert into workhorse.job_event (job_id, at, kind, attempt, details)
				select job_id, at, kind, attempt, details || '{"message": "Down"}'
				from workhorse.job_event, generate_series(1, 25)
				where job_id = ?""", job);
		assertThat(hits(QUOTA)).isEmpty();
	}

	private List<SearchHit> hits(JobSearch search) {
		return this.jobs.search(search, null, 100).hits();
	}

}
