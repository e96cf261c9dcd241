package dev.workhorse.internal.search;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Function;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueKey;
import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.internal.json.HeapShare;
import dev.workhorse.internal.key.KeyHasher;
import dev.workhorse.internal.key.KeySecret;
import dev.workhorse.internal.key.KeySpace;
import dev.workhorse.internal.search.JobScanner.ScanResult;
import dev.workhorse.internal.search.JobScanner.Source;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the single pass with the scan that looks each job up, on random jobs and
 * searches. The jobs are a millisecond apart and fill more than one step. The oldest 300
 * have more large payloads than a step may read. Set {@code -Dworkhorse.seed} to try
 * others.
 */
@Tag(Kind.COST)
class TextScanIntegrationTests {

	private static final long SEED = Long.getLong("workhorse.seed", 4711);

	private static final int JOBS = 10_700;

	private static final int JOBS_AMONG_LARGE_ONES = 300;

	/** The jobs from here on have only small payloads, and few have an ancestor. */
	private static final int FIRST_PLAIN_JOB = 2_000;

	private static final List<String> WORDS = List.of("anna", "Anna-GmbH", "4711", "14711", "M\u00fcller",
			"Mu\u0308ller", "an\u200bna", "big\u00a0box", "big  box", "\u212aelvin", "kelvin", "\u6771\u4eac");

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.unused();

	private final JobScanner scanner = new JobScanner(transaction(), hasher());

	private static CallerTransaction transaction() {
		return new CallerTransaction(database.dataSource(), "workhorse");
	}

	private static KeyHasher hasher() {
		return new KeyHasher(new KeySecret(transaction(), null));
	}

	@BeforeAll
	static void seed() {
		Random random = new Random(SEED);
		List<Object[]> rows = new ArrayList<>();
		for (int job = 1; job <= JOBS; job++) {
			int relatives = (job < FIRST_PLAIN_JOB) ? 4 : 200;
			UUID parent = (job > 1 && random.nextInt(relatives) == 0) ? id(1 + random.nextInt(job - 1)) : null;
			UUID emitter = (job > 1 && random.nextInt(relatives) == 0) ? id(1 + random.nextInt(job - 1)) : null;
			rows.add(new Object[] { id(job), (random.nextInt(3) > 0) ? "default" : "mail",
					(random.nextInt(50) > 0) ? "usual" : "rare", payload(random, job), word(random), word(random),
					parent, (parent != null) ? "child-" + job : null, (emitter != null)
							? "{\"id\": \"event-%d\", \"emittedBy\": \"%s\"}".formatted(job, emitter) : null });
		}
		database.jdbc()
			.batchUpdate(
					"""
							insert into workhorse.job (
							  id, queue, type, payload, tags, concurrency_key, parent_id, child_name, event, priority, options, created_at
							)
							values (?, ?, ?, cast(? as jsonb), array[?], ?, cast(? as uuid), ?, cast(? as jsonb), 0, '{}', now())""",
					rows);
		database.jdbc().update("""
				update workhorse.job
				set key_hash = ?, key_mode = 'idempotency', key_scope = 'orders', key_preview = '', key_length = 4,
				  key_expires_at = now()
				where id = ?""", hasher().digest(KeySpace.ENQUEUE, new EnqueueKey("orders", "4711")).bytes(), id(500));
		database.jdbc().execute("""
				insert into workhorse.job_run (job_id, queue, type, priority, state, run_at)
				select id, queue, type, 0, 'ready', now() from workhorse.job where md5(cast(id as text)) < '8';
				insert into workhorse.job_outcome (job_id, state, attempt, finished_at)
				select id, case when md5(cast(id as text)) < 'c' then 'failed' else 'succeeded' end, 1, now()
				from workhorse.job
				where md5(cast(id as text)) >= '8';
				analyze workhorse.job, workhorse.job_run, workhorse.job_outcome""");
	}

	private static UUID id(int job) {
		return new UUID((long) job << 16, job);
	}

	private static String word(Random random) {
		return (random.nextInt(20) == 0) ? WORDS.get(random.nextInt(WORDS.size())) : "other";
	}

	private static String payload(Random random, int job) {
		String filler = "0";
		if (job <= JOBS_AMONG_LARGE_ONES && job % 4 != 0) {
			filler = '"' + "x".repeat(HeapShare.MAX_STATEMENT_BYTES / 200) + '"';
		}
		else if (job < FIRST_PLAIN_JOB && random.nextInt(20) == 0) {
			byte[] noise = new byte[random.nextInt(12_000)];
			random.nextBytes(noise);
			// hard to compress, compressed, and short only as it is stored
			filler = List.of('"' + HexFormat.of().formatHex(noise) + '"', '"' + "y".repeat(5_000) + '"', "1e20000")
				.get(random.nextInt(3));
		}
		return "{\"pin\": \"%s\", \"lines\": [\"for %s\"], \"filler\": %s}".formatted(word(random), word(random),
				filler);
	}

	@AfterAll
	static void empty() {
		database.jdbc().execute("truncate workhorse.job, workhorse.job_run, workhorse.job_outcome");
	}

	@Test
	void randomSearchesHaveTheSameHitsOrderAndCursors() {
		Random random = new Random(SEED);
		for (int round = 0; round < 12; round++) {
			SearchCriteria queue = (random.nextInt(3) == 0) ? SearchCriteria.ALL.inQueue("mail") : SearchCriteria.ALL;
			SearchCriteria filter = List.of(queue, queue.ofType("usual"), queue.ofType("rare"))
				.get(random.nextInt(3))
				.acceptedFrom(Instant.ofEpochMilli(random.nextInt(3 * JOBS_AMONG_LARGE_ONES)))
				.acceptedUntil(Instant.ofEpochMilli(FIRST_PLAIN_JOB + random.nextInt(FIRST_PLAIN_JOB)));
			SearchCriteria search = filter.matching(WORDS.get(round % WORDS.size()));
			search = (random.nextBoolean()) ? search.oldestFirst() : search;
			search = List.of(search, search.inPayloads((path, value) -> true), masked(search)).get(random.nextInt(3));
			compare(search, List.of(Source.ALL, Source.LIVE, Source.DEAD_LETTERS).get(round % 3));
		}
	}

	@Test
	void stepsEndAtTheSameJobAtBothOfTheirBounds() {
		SearchCriteria search = SearchCriteria.ALL.matching("4711").inPayloads((path, value) -> true);
		List<ScanResult> steps = compare(search, Source.ALL);
		assertThat(steps).hasSizeGreaterThan(2);
		assertThat(steps.get(0).scanned()).isEqualTo(JobScanner.MAX_JOBS_PER_SCAN);
		assertThat(fields(steps)).contains("key", "tag", "concurrency-key", "payload.pin", "payload.lines[0]", "parent",
				"emitter");
		assertThat(fields(compare(masked(search).oldestFirst(), Source.ALL))).contains("payload.lines[0]")
			.doesNotContain("payload.pin", "concurrency-key");
	}

	@Test
	void stepWithoutAJobOfItsTypeGoesOnAfterItsLastJob() {
		assertThat(compare(SearchCriteria.ALL.ofType("none").matching("anna"), Source.ALL))
			.extracting(ScanResult::scanned)
			.containsExactly(10_000, 700);
	}

	@Test
	void criteriaThatOnePassCannotCheckStillApply() {
		SearchCriteria oldest = SearchCriteria.ALL.acceptedUntil(Instant.ofEpochMilli(FIRST_PLAIN_JOB));
		SearchCriteria anna = oldest.matching("anna");
		int all = fields(compare(anna, Source.ALL)).size();
		for (SearchCriteria narrower : List.of(oldest.in(JobState.FAILED).matching("anna"),
				oldest.tagged("anna").matching("anna"), anna.withConcurrencyKey("anna"))) {
			assertThat(fields(steps((after) -> this.scanner.scan(narrower, Source.ALL, after))).size()).isBetween(1,
					all - 1);
		}
	}

	@Test
	void onePassReadsAFractionOfTheBlocks() {
		SearchCriteria search = SearchCriteria.ALL.acceptedFrom(Instant.ofEpochMilli(FIRST_PLAIN_JOB))
			.matching("anna")
			.inPayloads((path, value) -> true);
		assertThat(blocks(() -> this.scanner.scan(search, Source.ALL, null))).isPositive()
			.isLessThan(blocks(() -> this.scanner.scanThenLookUpTexts(search, Source.ALL, null)) / 20);
		assertThat(blocks(() -> this.scanner.scan(search, Source.LIVE, null)))
			.isLessThan(blocks(() -> this.scanner.scanThenLookUpTexts(search, Source.LIVE, null)) / 2);
	}

	private static SearchCriteria masked(SearchCriteria search) {
		return search.inPayloads((path, value) -> !path.equals("payload.pin")).inConcurrencyKeys((key) -> false);
	}

	private List<ScanResult> compare(SearchCriteria search, Source source) {
		assertThat(ScanCriteria.suitsTextScan(search)).isTrue();
		List<ScanResult> steps = steps((after) -> this.scanner.scan(search, source, after));
		assertThat(steps)
			.as("seed %d, %s in %s, queue %s, type %s", SEED, search.text(), source, search.queue(), search.type())
			.isEqualTo(steps((after) -> this.scanner.scanThenLookUpTexts(search, source, after)));
		return steps;
	}

	private static List<ScanResult> steps(Function<UUID, ScanResult> step) {
		List<ScanResult> steps = new ArrayList<>(List.of(step.apply(null)));
		for (UUID last = steps.get(0).lastId(); last != null; last = steps.get(steps.size() - 1).lastId()) {
			steps.add(step.apply(last));
		}
		return steps;
	}

	private static List<String> fields(List<ScanResult> steps) {
		return steps.stream().flatMap((step) -> step.matches().values().stream()).toList();
	}

	private static long blocks(Runnable work) {
		String soFar = """
				select sum(pg_stat_get_xact_blocks_fetched(oid))
				from pg_class
				where relnamespace = cast('workhorse' as regnamespace)""";
		return database.transaction().execute((status) -> {
			long before = database.jdbc().queryForObject(soFar, Long.class);
			work.run();
			return database.jdbc().queryForObject(soFar, Long.class) - before;
		});
	}

}
