package dev.workhorse.internal.operations.recovery;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.key.KeyHasher;
import dev.workhorse.internal.key.KeySpace;
import dev.workhorse.internal.sql.AuditValues;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.transaction.Session;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.NotADeadLetterException;
import dev.workhorse.operations.Retry;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Retries dead letters in place, under their existing ids. A dead letter and the related
 * jobs that failed with it, such as its parent and dependents, form a retry group, which
 * is retried in one transaction. The number of statements does not depend on the number
 * of jobs.
 */
public final class Retries {

	private static final SqlStatement FIND_RETRY_STATES = SqlStatement.load(Retries.class, "find-retry-states.sql");

	/** Lists the given dead letters and the related jobs that are retried with them. */
	private static final SqlStatement FIND_RETRY_GROUP = SqlStatement.load(Retries.class, "find-retry-group.sql");

	/**
	 * Deletes the failed waits of retried jobs, such as those that timed out, so that
	 * their handlers wait again.
	 */
	private static final SqlStatement RESTART_WAITS = SqlStatement.load(Retries.class, "restart-waits.sql")
		.plannedAnew();

	private static final SqlStatement RESUME_PARENTS = SqlStatement.load(Retries.class, "resume-parents.sql")
		.plannedAnew();

	private static final SqlStatement RETRY_JOBS = SqlStatement.load(Retries.class, "retry-jobs.sql").withGenericPlan();

	private static final UUID NO_JOB_ID = new UUID(0, 0);

	private final CallerTransaction transaction;

	private final KeyHasher hasher;

	private final RecoveredJobs recoveredJobs;

	public Retries(CallerTransaction transaction, KeyHasher hasher, WakeUps wakeUps) {
		this.transaction = transaction;
		this.hasher = hasher;
		this.recoveredJobs = new RecoveredJobs(transaction, wakeUps);
	}

	public Retry retry(UUID jobId, String requestId, Audit audit) {
		Request request = request(requestId, audit);
		List<UUID> named = List.of(jobId);
		return this.transaction.writeMany("retry a job",
				(session) -> RecoveryLock.runWithJobsLocked(session, named, (lock) -> {
					JobRetryState state = readRetryStates(session.jdbc(), named, request, false).get(0);
					if (state.repeated()) {
						return new Retried(List.of());
					}
					state.requireDeadLetter();
					List<UUID> group = lockJobsRetriedTogether(session.jdbc(), lock, named,
							(state.dismissed()) ? jobId : NO_JOB_ID);
					requeueDeadLetters(session, group, request);
					return new Retried(group);
				}));
	}

	/**
	 * Lock the given jobs, and retry those that are dead letters and can still be retried
	 * (for example, they were not dismissed or replaced), in the given order. Related
	 * jobs that failed with them, such as parents and dependents, are retried too.
	 */
	public SliceResult retrySlice(Session session, List<UUID> jobIds, Request request) {
		return RecoveryLock.runWithJobsLocked(session, jobIds, (lock) -> {
			List<JobRetryState> states = readRetryStates(session.jdbc(), jobIds, request, true);
			List<UUID> open = retryableIds(states);
			Set<UUID> inOrder = new LinkedHashSet<>(open);
			if (!open.isEmpty()) {
				List<UUID> relatives = lockJobsRetriedTogether(session.jdbc(), lock, open, NO_JOB_ID).stream()
					.filter((jobId) -> !inOrder.contains(jobId))
					.toList();
				// A job that depends on several dead letters can fail again between the
				// transactions that retry them. It is retried with each of them, but
				// counted only once.
				Set<UUID> counted = (relatives.isEmpty()) ? Set.of()
						: alreadyRetriedIds(readRetryStates(session.jdbc(), relatives, request, true));
				inOrder.addAll(relatives);
				requeueDeadLetters(session, List.copyOf(inOrder), request);
				inOrder.removeAll(counted);
			}
			return new SliceResult(List.copyOf(inOrder), alreadyRetriedIds(states));
		});
	}

	/**
	 * List the jobs that a retry of the given dead letters would run again: those dead
	 * letters, and the related jobs that failed with them.
	 */
	public static List<UUID> relatedDeadLetters(SchemaJdbc jdbc, List<UUID> jobIds) {
		return findJobsRetriedTogether(jdbc, jobIds, NO_JOB_ID);
	}

	public Request request(String requestId, Audit audit) {
		List<String> parts = List.of("retry", Bounds.key("requestId", requestId));
		return new Request(HexFormat.of().formatHex(this.hasher.digest(KeySpace.REDRIVE, parts).bytes()), audit);
	}

	private static List<UUID> retryableIds(List<JobRetryState> states) {
		return states.stream().filter(JobRetryState::isOpen).map(JobRetryState::id).toList();
	}

	private static Set<UUID> alreadyRetriedIds(List<JobRetryState> states) {
		return states.stream().filter(JobRetryState::repeated).map(JobRetryState::id).collect(Collectors.toSet());
	}

	private static List<JobRetryState> readRetryStates(SchemaJdbc jdbc, List<UUID> jobIds, Request request,
			boolean inBulk) {
		return jdbc.query(FIND_RETRY_STATES, request.values(jobIds).addValue("in_bulk", inBulk), JobRetryState::read);
	}

	private static List<UUID> findJobsRetriedTogether(SchemaJdbc jdbc, List<UUID> jobIds, UUID namedId) {
		return jdbc.query(FIND_RETRY_GROUP, JobIds.of(jobIds).addValue("named_id", namedId), JobIds::read);
	}

	// Finds and locks the jobs that must be retried together, and repeats until no new
	// job turns up. The list is then complete, because a failure cannot spread to further
	// jobs through a job that is locked.
	private static List<UUID> lockJobsRetriedTogether(SchemaJdbc jdbc, RecoveryLock lock, List<UUID> jobIds,
			UUID namedId) {
		List<UUID> group = findJobsRetriedTogether(jdbc, jobIds, namedId);
		while (lock.lockMoreJobs(group)) {
			group = findJobsRetriedTogether(jdbc, jobIds, namedId);
		}
		return group;
	}

	private void requeueDeadLetters(Session session, List<UUID> group, Request request) {
		SchemaJdbc jdbc = session.jdbc();
		MapSqlParameterSource values = request.values(group);
		jdbc.update(RESTART_WAITS, values);
		jdbc.update(RESUME_PARENTS, values);
		this.recoveredJobs.finishRecovery(session, group,
				jdbc.query(RETRY_JOBS, values, (row, index) -> row.getString("queue")));
	}

	/**
	 * An operator's request to retry dead letters.
	 *
	 * @param digest the hash of the request id, by which a repeat of the request is
	 * recognized
	 * @param audit who requested the retry, and why
	 */
	public record Request(String digest, Audit audit) {

		MapSqlParameterSource values(List<UUID> jobIds) {
			return AuditValues.of(this.audit).addValue("request", this.digest).addValue("ids", SqlArrays.uuid(jobIds));
		}

	}

	/**
	 * The outcome of a retry of several jobs.
	 *
	 * @param retried the jobs that this request has now retried for the first time,
	 * including related jobs such as parents and dependents
	 * @param repeated the given jobs that this request had retried before
	 */
	public record SliceResult(List<UUID> retried, Set<UUID> repeated) {
	}

	/**
	 * The facts that decide whether a job can be retried. {@code repeated} means that the
	 * same request has already retried it, {@code successor} is the job that has taken
	 * over its work, and {@code obstacle} names any other failed precondition.
	 */
	private record JobRetryState(UUID id, boolean dead, boolean dismissed, boolean repeated, @Nullable UUID successor,
			@Nullable String obstacle) {

		static JobRetryState read(ResultSet row, int index) throws SQLException {
			return new JobRetryState(JobIds.read(row, index), row.getBoolean("dead"), row.getBoolean("dismissed"),
					row.getBoolean("repeated"), row.getObject("successor_id", UUID.class), row.getString("obstacle"));
		}

		boolean isOpen() {
			return this.dead && !this.dismissed && !this.repeated && this.successor == null && this.obstacle == null;
		}

		void requireDeadLetter() {
			if (this.successor != null) {
				throw new NotADeadLetterException(this.id, this.successor);
			}
			if (!this.dead) {
				throw new NotADeadLetterException(this.id);
			}
			if (this.obstacle != null) {
				throw new NotADeadLetterException(RecoveryObstacles.of(this.obstacle), this.id);
			}
		}

	}

	private record Retried(List<UUID> jobIds) implements Retry {

		@Override
		public boolean isRepeat() {
			return this.jobIds.isEmpty();
		}

	}

}
