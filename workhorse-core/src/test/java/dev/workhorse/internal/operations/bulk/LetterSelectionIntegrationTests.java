package dev.workhorse.internal.operations.bulk;

import java.sql.Types;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.LongStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.operations.query.DeadLetters;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestSeed;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * In random stores of families, redrives and replaced jobs that have failed at only a few
 * times, a bulk action selects the same dead letters as in 0.11.0.
 */
@Tag(Kind.EXHAUSTIVE)
class LetterSelectionIntegrationTests {

	private static final SqlStatement RELEASED = SqlStatement.read("dev/workhorse/released/list-open-letters.sql");

	private static final Instant FIRST_FAILURE = Instant.parse("2026-03-01T10:00:00.000001Z");

	private static final String[] ERRORS = { "{\"type\": \"java.io.IOException\"}", "{\"type\": \"com.acme.Down\"}",
			"{\"type\": \"com.acme.Down\", \"cause\": \"IOException\"}", "{\"type\": \"deadline-passed\"}" };

	private static final String[] ERROR_FILTERS = { null, null, "java.io.IOException", "IOException", "com.acme.Down",
			"Down", "com.acme.Down caused by IOException", "deadline-passed" };

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final CallerTransaction transaction = new CallerTransaction(database.dataSource(), "workhorse");

	private Random random;

	static LongStream seeds() {
		long first = TestSeed.or(1);
		return LongStream.range(first, first + TestSize.of(4, 60));
	}

	@AfterEach
	void emptyTheStore() {
		BulkSlices.setJobsPerSlice(BulkSlices.DEFAULT_JOBS_PER_SLICE);
		database.jdbc().execute("truncate workhorse.job, workhorse.job_outcome, workhorse.job_event");
	}

	@ParameterizedTest(name = "seed {0}")
	@MethodSource("seeds")
	void selectsTheSameLettersAsTheLastRelease(long seed) {
		this.random = new Random(seed);
		BulkSlices.setJobsPerSlice(1);
		List<UUID> jobs = new ArrayList<>();
		while (jobs.size() < 250) {
			jobs.add(storeJob(jobs));
		}
		for (int draw = 0; draw < 30; draw++) {
			DeadLetterFilter filter = (draw < 3) ? DeadLetterFilter.all() : drawFilter();
			BulkAction.Kind kind = (draw % 2 == 0) ? BulkAction.Kind.REDRIVE : BulkAction.Kind.RETRY;
			String request = (draw % 4 == 1) ? "first" : null;
			List<UUID> expected = selectAsReleased(filter, kind, request);
			if (draw < 3) {
				assertThat(expected).as("more than one page").hasSizeGreaterThan(25);
			}
			assertThat(selectPageByPage(filter, kind, request)).as("%s by %s", kind, filter)
				.containsExactlyInAnyOrderElementsOf(expected);
		}
	}

	private List<UUID> selectPageByPage(DeadLetterFilter filter, BulkAction.Kind kind, String request) {
		List<UUID> selected = new ArrayList<>();
		new UnresolvedDeadLetters(this.transaction).matching(filter, kind, request).forEachPage(selected::addAll);
		return selected;
	}

	private List<UUID> selectAsReleased(DeadLetterFilter filter, BulkAction.Kind kind, String request) {
		MapSqlParameterSource values = DeadLetters
			.addFilterParameters(new MapSqlParameterSource("max_rows", 1_000), filter)
			.addValue("without_descendants", kind == BulkAction.Kind.REDRIVE)
			.addValue("request", request, Types.VARCHAR)
			.addValue("after_id", new UUID(0, 0));
		return this.transaction.queryMany(RELEASED, values, BulkSteps::id);
	}

	private DeadLetterFilter drawFilter() {
		DeadLetterFilter filter = DeadLetterFilter.all();
		filter = pick(filter, filter, filter.inQueue("mail"));
		filter = pick(filter, filter, filter.ofType("send"));
		String error = pick(ERROR_FILTERS);
		filter = (error != null) ? filter.withError(error) : filter;
		Instant from = pick(Instant.EPOCH, FIRST_FAILURE.plusSeconds(this.random.nextInt(2)));
		Instant until = pick(Bounds.LATEST_TIME, FIRST_FAILURE.plusSeconds(2 + this.random.nextInt(3)));
		return pick(filter, filter.failedBetween(from, until), filter.failedBetween(from, until));
	}

	// A job is a root, a child of an earlier job, or the redrive of one.
	private UUID storeJob(List<UUID> earlier) {
		UUID id = new UUID(this.random.nextLong(), this.random.nextLong());
		UUID relative = (earlier.isEmpty()) ? null : earlier.get(this.random.nextInt(earlier.size()));
		String relation = (relative != null) ? pick("none", "none", "child", "child", "child", "redrive") : "none";
		database.jdbc()
			.update("""
					insert into workhorse.job
					  (id, queue, type, payload, priority, options, created_at, parent_id, child_name, redrive_of, newer_id)
					values (?, ?, ?, '1', 0, '{}', now(), ?, ?, ?, ?)""",
					id, pick("mail", "sms"), pick("send", "sync"), (relation.equals("child")) ? relative : null,
					id.toString(), (relation.equals("redrive")) ? relative : null,
					oneIn(25) ? UUID.randomUUID() : null);
		if (relation.equals("redrive")) {
			storeEvent(relative, "redriven", "as", id.toString());
		}
		if (oneIn(6)) {
			storeEvent(id, "retried", "request", pick("first", "second"));
		}
		database.jdbc()
			.update("""
					insert into workhorse.job_outcome (job_id, state, attempt, error, finished_at, dismissed, taken_over)
					values (?, ?, 1, cast(? as jsonb), ?, ?, ?)""",
					id, oneIn(5) ? pick("succeeded", "cancelled", "superseded") : "failed", pick(ERRORS),
					SqlValues.utc(FIRST_FAILURE.plusSeconds(this.random.nextInt(4))), oneIn(10), oneIn(20));
		return id;
	}

	private static void storeEvent(UUID job, String kind, String name, String value) {
		database.jdbc().update("""
				insert into workhorse.job_event (job_id, at, kind, details)
				values (?, now(), ?, jsonb_build_object(cast(? as text), cast(? as text)))""", job, kind, name, value);
	}

	private boolean oneIn(int cases) {
		return this.random.nextInt(cases) == 0;
	}

	@SafeVarargs
	private <T> T pick(T... choices) {
		return choices[this.random.nextInt(choices.length)];
	}

}
