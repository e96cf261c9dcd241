package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import dev.workhorse.JobOptions;

/**
 * The speed at which jobs are worked off in a queue that has a limit, although there is
 * always a job that it does not hold back.
 */
final class LimitsWorkload implements Workload {

	private static final int JOBS = 15_000;

	private static final int WORKING_JOBS = 3_000;

	private static final int WARM_UP_JOBS = 5_000;

	private static final Duration WORK = Duration.ofMillis(5);

	private final List<Limit> limits = Stream.of(QueueLimit.values()).map(Limit::new).toList();

	@Override
	public String name() {
		return "limits";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) throws Exception {
		int jobs = arguments.jobs(JOBS);
		int working = arguments.jobs(WORKING_JOBS);
		WarmUp warmUp = new WarmUp(arguments);
		for (Limit limit : this.limits) {
			warmUp.run(limit.kind().cell(), () -> rate(database, arguments.jobs(WARM_UP_JOBS), Duration.ZERO, limit));
		}
		for (int round = 0; round < arguments.rounds(); round++) {
			for (Limit limit : this.limits) {
				limit.idle().add(rate(database, jobs, Duration.ZERO, limit));
				limit.busy().add(rate(database, working, WORK, limit));
			}
		}
		database.truncate();
		StringBuilder table = new StringBuilder("""
				| limit | jobs that do nothing, a second | ratio | jobs of 5 ms, a second | ratio |
				|---|---|---|---|---|
				""");
		Limit none = this.limits.get(0);
		this.limits.forEach((limit) -> table.append("| %s | %s | %s | %s | %s |%n".formatted(limit.kind().cell(),
				limit.idle().spread(), limit.idle().against(none.idle()).ratio(), limit.busy().spread(),
				limit.busy().against(none.busy()).ratio())));
		return new Section(
				table + warmUp.note() + "Jobs of 1,024 concurrency keys, %d at once. `concurrency-per-key` was 1."
					.formatted(Contender.WORKERS),
				null);
	}

	private static double rate(BenchmarkDatabase database, int jobs, Duration work, Limit limit)
			throws InterruptedException {
		database.truncate();
		database.fill(jobs, "ready");
		database.jdbc()
			.update("update workhorse.job_run set concurrency_key = 'key ' || (hashtext(job_id::text) & 1023)");
		database.settle();
		return WorkhorseContender.rate(database, jobs, (number) -> LockSupport.parkNanos(work.toNanos()),
				(builder) -> limit.kind().set(builder, JobOptions.DEFAULT_QUEUE));
	}

	/**
	 * A limit and its figures.
	 *
	 * @param kind the limit
	 * @param idle how many jobs a second that do nothing, in each round
	 * @param busy how many that work
	 */
	private record Limit(QueueLimit kind, Figures idle, Figures busy) {

		Limit(QueueLimit kind) {
			this(kind, new Figures(), new Figures());
		}

	}

}
