package dev.workhorse.racing;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobFailure;
import dev.workhorse.racing.Change.Kind;
import dev.workhorse.runtime.WorkhorseBuilder;

/**
 * Failure handlers, which race with the recovery of their dead letters.
 */
final class Failures implements Feature {

	static final String TYPE = "compensated";

	private static final String ONE_JOB = "Each final failure creates one failure job in its transaction";

	private static final String NOT_MEANWHILE = "A dead letter is not recovered before its failure handler's last run";

	private static final String NO_RETRY = "A compensated job is not retried";

	/** The failure jobs that have called {@link JobFailure#compensated()}. */
	private final Set<UUID> compensating = ConcurrentHashMap.newKeySet();

	@Override
	public void configure(WorkhorseBuilder node, Round round) {
		node.handler(Handlers.handler(round, TYPE, (work, job) -> {
		}));
		node.handler(HandlerDefinition.of(TYPE, Work.class, (work, job) -> {
			Work own = new Work(-work.number(), 10, (work.number() % 3 == 0) ? 1 : 0, true);
			Handlers.perform(round, own, job, () -> {
				if (work.number() % 2 == 0) {
					Objects.requireNonNull(job.failure()).compensated();
					this.compensating.add(job.jobId());
				}
			});
			return null;
		}).asFailureHandler());
	}

	@Override
	public List<Move> moves() {
		return List.of(new Move("enqueue with a failure handler", 3, (caller) -> {
			List<Request> requests = caller.requests(1 + caller.random.nextInt(Round.SLICE));
			requests.forEach((request) -> request.type = TYPE);
			caller.enqueue("enqueue with a failure handler", requests, Request::toEnqueue);
		}));
	}

	@Override
	public void check(History history, Verdict verdict) {
		for (UUID job : history.jobs()) {
			List<Change> created = history
				.changes((change) -> change.is(Kind.FAILURE_JOB) && job.toString().equals(change.detail()));
			if (history.onlyRequest(job).filter((request) -> request.type.equals(TYPE)).isPresent()) {
				List<String> failures = history.changes(job)
					.stream()
					.filter((change) -> change.is(Kind.FAILED))
					.map(Change::transaction)
					.toList();
				verdict.require(failures.equals(created.stream().map(Change::transaction).toList()), ONE_JOB, created,
						job);
				created.forEach((creation) -> checkRecoveries(history, verdict, job, creation));
			}
			else {
				verdict.require(created.isEmpty(), "Only its type has a failure handler", created, job);
			}
		}
	}

	private void checkRecoveries(History history, Verdict verdict, UUID letter, Change creation) {
		List<UUID> line = history.line(creation.job());
		long lastRun = line.stream()
			.flatMap((job) -> history.runs(job).stream())
			.mapToLong((run) -> run.end)
			.max()
			.orElse(0);
		Stream
			.concat(history.changes(letter).stream().filter((change) -> change.is(Kind.RETRIED)),
					history.redrives(letter).stream())
			.filter((recovery) -> recovery.at() > creation.at())
			.forEach((recovery) -> verdict.require(recovery.at() > lastRun, NOT_MEANWHILE, recovery, letter,
					creation.job()));
		if (line.stream().anyMatch(this.compensating::contains)) {
			verdict.require(history.next(letter, creation.at(), (change) -> change.is(Kind.RETRIED)) == Time.NEVER,
					NO_RETRY, "", letter, creation.job());
		}
	}

	@Override
	public List<String> expected() {
		return List.of(ONE_JOB, NOT_MEANWHILE, NO_RETRY);
	}

}
