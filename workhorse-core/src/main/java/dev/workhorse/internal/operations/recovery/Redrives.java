package dev.workhorse.internal.operations.recovery;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueIdempotencyConflictException.Conflict;
import dev.workhorse.EnqueueKey;
import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.key.KeyDigest;
import dev.workhorse.internal.key.KeyHasher;
import dev.workhorse.internal.key.KeySpace;
import dev.workhorse.internal.key.RetryRounds;
import dev.workhorse.internal.sql.AuditValues;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.TimeOrderedIds;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.transaction.Session;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.NotADeadLetterException;
import dev.workhorse.operations.Redrive;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.CannotAcquireLockException;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Redrives dead letters: creates a new job with the same content for each.
 */
public final class Redrives {

	private static final SqlStatement REDRIVE_JOBS = SqlStatement.load(Redrives.class, "redrive-jobs.sql")
		.withGenericPlan();

	/**
	 * Moves keys, such as dedupe keys, from dead letters to the new jobs that rerun them.
	 */
	private static final SqlStatement PASS_KEYS_ON = SqlStatement.load(Redrives.class, "pass-keys-on.sql")
		.plannedAnew();

	/**
	 * Records a new job as the last job of a recurring job, in place of the dead letter
	 * that it reruns.
	 */
	private static final SqlStatement PASS_SCHEDULES_ON = SqlStatement.load(Redrives.class, "pass-schedules-on.sql")
		.plannedAnew();

	/** Copies the prerequisites of dead letters to the new jobs that rerun them. */
	private static final SqlStatement COPY_LINKS = SqlStatement.load(Redrives.class, "copy-links.sql");

	private static final String REQUEST_KEY_SCOPE = "redrive";

	private final CallerTransaction transaction;

	private final KeyHasher hasher;

	private final RecoveredJobs recoveredJobs;

	private final TimeOrderedIds idGenerator = new TimeOrderedIds();

	public Redrives(CallerTransaction transaction, KeyHasher hasher, WakeUps wakeUps) {
		this.transaction = transaction;
		this.hasher = hasher;
		this.recoveredJobs = new RecoveredJobs(transaction, wakeUps);
	}

	/**
	 * Lock the given jobs and redrive, in their order, those that are dead letters and
	 * have not been dismissed, redriven or replaced. No job may be an ancestor of
	 * another.
	 * @return the dead letters that were redriven now
	 */
	public List<UUID> redriveSlice(Session session, List<UUID> jobIds, String requestId, Audit audit) {
		List<KeyDigest> requests = jobIds.stream()
			.map((jobId) -> this.hasher.digest(KeySpace.REDRIVE,
					new EnqueueKey(REQUEST_KEY_SCOPE, requestId + "/" + jobId)))
			.toList();
		MapSqlParameterSource values = redriveParameters(jobIds, requests, audit).addValue("in_bulk", true);
		return RecoveryLock.runWithJobsLocked(session, jobIds,
				(lock) -> createRedriveJobs(session, values).stream()
					.filter(RedriveResult::created)
					.map(RedriveResult::deadLetter)
					.toList());
	}

	public Redrive redrive(UUID jobId, String requestId, Audit audit) {
		EnqueueKey request = new EnqueueKey(REQUEST_KEY_SCOPE, Bounds.key("requestId", requestId));
		KeyDigest digest = this.hasher.digest(KeySpace.REDRIVE, request);
		MapSqlParameterSource values = redriveParameters(List.of(jobId), List.of(digest), audit).addValue("in_bulk",
				false);
		RedriveResult answer = this.transaction.writeMany("redrive a job", (session) -> RecoveryLock
			.runWithJobsLocked(session, List.of(jobId), (lock) -> redriveUntilConclusive(session, jobId, values)));
		UUID job = Objects.requireNonNull(answer.job());
		if (!jobId.equals(answer.redriveOf())) {
			throw new EnqueueIdempotencyConflictException(new Conflict(REQUEST_KEY_SCOPE, request.preview(),
					digest.text(), request.length(), job, List.of("jobId"), List.of()), null);
		}
		return new Redrive(job, answer.created());
	}

	private MapSqlParameterSource redriveParameters(List<UUID> jobIds, List<KeyDigest> requests, Audit audit) {
		return AuditValues.of(audit)
			.addValue("ids", SqlArrays.uuid(jobIds))
			.addValue("new_ids", SqlArrays.of("uuid", jobIds, (jobId) -> this.idGenerator.next()))
			.addValue("requests", SqlArrays.of("bytea", requests, KeyDigest::bytes));
	}

	/**
	 * Create the new job for a dead letter, and try again if a concurrent repeat of the
	 * request kept the statement from returning a job.
	 */
	private RedriveResult redriveUntilConclusive(Session session, UUID jobId, MapSqlParameterSource values) {
		for (int round = 0; round < RetryRounds.MAX_ROUNDS_PER_CALL; round++) {
			RedriveResult answer = createRedriveJobs(session, values).get(0);
			if (answer.job() != null) {
				return answer;
			}
			if (answer.newer() != null) {
				throw new NotADeadLetterException(jobId, answer.newer());
			}
			if (answer.obstacle() != null) {
				throw new NotADeadLetterException(RecoveryObstacles.of(answer.obstacle()), jobId);
			}
			if (!answer.wanted()) {
				throw new NotADeadLetterException(jobId);
			}
		}
		throw new CannotAcquireLockException("Dead letter %s was modified concurrently; try again".formatted(jobId));
	}

	private List<RedriveResult> createRedriveJobs(Session session, MapSqlParameterSource values) {
		SchemaJdbc jdbc = session.jdbc();
		List<RedriveResult> answers = jdbc.query(REDRIVE_JOBS, values, RedriveResult::read);
		List<RedriveResult> created = answers.stream().filter(RedriveResult::created).toList();
		if (!created.isEmpty()) {
			List<UUID> jobs = created.stream().map((answer) -> Objects.requireNonNull(answer.job())).toList();
			MapSqlParameterSource pairs = JobIds.of(created.stream().map(RedriveResult::deadLetter).toList())
				.addValue("new_ids", SqlArrays.uuid(jobs));
			jdbc.update(PASS_KEYS_ON, pairs);
			if (created.stream().anyMatch(RedriveResult::recurs)) {
				jdbc.query(PASS_SCHEDULES_ON, pairs, (row, index) -> true);
			}
			jdbc.update(COPY_LINKS, pairs);
			this.recoveredJobs.finishRecovery(session, jobs,
					created.stream().map((answer) -> Objects.requireNonNull(answer.queue())).toList());
		}
		return answers;
	}

	/**
	 * The result of trying to redrive one dead letter, that is, to rerun it as a new job.
	 *
	 * @param deadLetter the job to redrive
	 * @param job the new job, or the job that the same request created earlier
	 * @param queue the queue of a new job, otherwise {@code null}
	 * @param recurs whether a new job is a run of a recurring job
	 * @param redriveOf the dead letter that {@code job} was created from
	 * @param wanted whether all preconditions held, so that only a concurrent repeat of
	 * the request could prevent a new job
	 * @param newer the job that has replaced the dead letter
	 * @param obstacle the name of any other precondition that prevents the redrive
	 */
	private record RedriveResult(UUID deadLetter, @Nullable UUID job, @Nullable String queue, boolean recurs,
			UUID redriveOf, boolean wanted, @Nullable UUID newer, @Nullable String obstacle) {

		static RedriveResult read(ResultSet row, int index) throws SQLException {
			return new RedriveResult(JobIds.read(row, index), row.getObject("job_id", UUID.class),
					row.getString("queue"), row.getBoolean("recurs"), row.getObject("redrive_of", UUID.class),
					row.getBoolean("wanted"), row.getObject("successor_id", UUID.class), row.getString("obstacle"));
		}

		boolean created() {
			return this.queue != null;
		}

	}

}
