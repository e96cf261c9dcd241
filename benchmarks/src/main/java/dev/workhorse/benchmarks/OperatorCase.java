package dev.workhorse.benchmarks;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.CancelOutcome;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;
import dev.workhorse.runtime.Workhorse;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The cases of {@link VersionNode} in which an operator changes scheduled jobs. Each
 * returns the changed jobs a second, and fails if a job was left out.
 */
final class OperatorCase {

	private static final Audit AUDIT = new Audit("benchmark", "measure");

	/** The calls for one job change one in so many of the stored jobs. */
	private static final int SINGLE_SHARE = 50;

	private final Jobs jobs;

	private final List<UUID> ids = new ArrayList<>();

	/**
	 * Store jobs that are due tomorrow, each with a tag of its own.
	 */
	OperatorCase(Workhorse node, JdbcTemplate jdbc, int size) {
		this.jobs = node.jobs();
		EnqueueOptions tomorrow = EnqueueOptions.defaults().delay(Duration.ofDays(1));
		for (int first = 0; first < size; first += WorkhorseContender.BATCH) {
			node.queue()
				.enqueueAll(IntStream.range(first, Math.min(size, first + WorkhorseContender.BATCH))
					.mapToObj((job) -> new EnqueueRequest(WorkhorseContender.TYPE, Payload.small(job),
							tomorrow.tags(tag(job))))
					.toList());
		}
		jdbc.execute("vacuum (analyze) workhorse.job, workhorse.job_run");
		this.ids.addAll(jdbc.queryForList("select id from workhorse.job order by id", UUID.class));
	}

	private static String tag(int job) {
		return "order:" + job;
	}

	double bulkCancel() {
		return inBulk(BulkAction.cancel());
	}

	double bulkRunNow() {
		return inBulk(BulkAction.runNow());
	}

	double bulkReschedule() {
		return inBulk(BulkAction.rescheduleTo(Instant.now().plus(Duration.ofDays(2))));
	}

	double cancel() {
		return oneByOne((job) -> this.jobs.cancel(this.ids.get(job), AUDIT) == CancelOutcome.CANCELLED);
	}

	double runNow() {
		return oneByOne((job) -> this.jobs.runNow(this.ids.get(job), AUDIT));
	}

	double cancelByTag() {
		return oneByOne((job) -> apply(BulkAction.cancel(), JobFilter.all().tagged(tag(job))) == 1);
	}

	private double inBulk(BulkAction action) {
		return rate(this.ids.size(), () -> apply(action, JobFilter.all().ofType(WorkhorseContender.TYPE)));
	}

	private double oneByOne(IntPredicate change) {
		int calls = this.ids.size() / SINGLE_SHARE;
		return rate(calls, () -> IntStream.range(0, calls).filter(change).count());
	}

	private long apply(BulkAction action, JobFilter filter) {
		return this.jobs.completeBulk(this.jobs.prepareBulk(action, JobSearch.of(filter)).id(), AUDIT).applied();
	}

	private static double rate(int expected, LongSupplier change) {
		long start = System.nanoTime();
		long changed = change.getAsLong();
		if (changed != expected) {
			throw new IllegalStateException("Changed %d of %d jobs".formatted(changed, expected));
		}
		return changed * 1e9 / (System.nanoTime() - start);
	}

}
