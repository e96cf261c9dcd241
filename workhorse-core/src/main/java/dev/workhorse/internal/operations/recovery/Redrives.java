package dev.workhorse.internal.operations.recovery;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import dev.workhorse.Bounds;
import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueIdempotencyConflictException.Conflict;
import dev.workhorse.EnqueueKey;
import dev.workhorse.internal.key.KeyDigest;
import dev.workhorse.internal.key.KeyHasher;
import dev.workhorse.internal.key.KeySpace;
import dev.workhorse.internal.key.Rounds;
import dev.workhorse.internal.link.Waiters;
import dev.workhorse.internal.recurring.RecoveredOccurrences;
import dev.workhorse.internal.sql.AuditValues;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.TimeOrderedIds;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.transaction.Session;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.DeadLetterFilter;
import dev.workhorse.operations.NotADeadLetterException;
import dev.workhorse.operations.RecoveryObstacle;
import dev.workhorse.operations.Redrive;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.CannotAcquireLockException;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Starts dead letters over as new jobs.
 */
public final class Redrives {

	private static final SqlStatement REDRIVE_JOB = SqlStatement.load(Redrives.class, "redrive-job.sql");

	private static final SqlStatement PASS_KEY_ON = SqlStatement.load(Redrives.class, "pass-key-on.sql");

	private static final String SCOPE = "redrive";

	private final CallerTransaction transaction;

	private final KeyHasher hasher;

	private final WakeUps wakeUps;

	private final TimeOrderedIds ids = new TimeOrderedIds();

	public Redrives(CallerTransaction transaction, KeyHasher hasher, WakeUps wakeUps) {
		this.transaction = transaction;
		this.hasher = hasher;
		this.wakeUps = wakeUps;
	}

	public long redriveAll(DeadLetterFilter filter, String requestId, Audit audit, boolean dryRun) {
		Bounds.name("requestId", requestId);
		// A parent that starts over starts all its children again.
		return new OpenLetters(this.transaction).forEachRecoverable(filter,
				(letter) -> (!letter.ancestorListed() && (dryRun || isRedriven(letter.id(), requestId, audit))) ? 1
						: 0);
	}

	/**
	 * Lock and redrive those of the given jobs that are open dead letters, in their
	 * order.
	 * @return the dead letters that were redriven now
	 */
	public List<UUID> redriveSlice(Session session, List<UUID> jobIds, String requestId, Audit audit) {
		List<UUID> redriven = new ArrayList<>();
		for (UUID jobId : jobIds) {
			KeyDigest digest = this.hasher.digest(KeySpace.REDRIVE, new EnqueueKey(SCOPE, requestId + "/" + jobId));
			MapSqlParameterSource values = AuditValues.of(audit)
				.addValue("id", jobId)
				.addValue("new_id", this.ids.next())
				.addValue("request", digest.bytes(), Types.BINARY)
				.addValue("once", true);
			RecoveryLock.acquire(session, jobId);
			try {
				String queue = decide(session.jdbc(), jobId, values, true).queue();
				if (queue != null) {
					redriven.add(jobId);
					this.transaction.afterCommit(() -> this.wakeUps.accepted(queue, 0));
				}
			}
			catch (NotADeadLetterException ex) {
				// no longer open
			}
		}
		return redriven;
	}

	private boolean isRedriven(UUID jobId, String requestId, Audit audit) {
		try {
			return redrive(jobId, requestId + "/" + jobId, audit, true).created();
		}
		catch (NotADeadLetterException ex) {
			// replaced by a newer job, run again or removed by retention since it was
			// listed
			return false;
		}
	}

	/**
	 * Run a dead letter again.
	 * @param once whether to refuse if another request has done so
	 */
	public Redrive redrive(UUID jobId, String requestId, Audit audit, boolean once) {
		EnqueueKey request = new EnqueueKey(SCOPE, Bounds.key("requestId", requestId));
		KeyDigest digest = this.hasher.digest(KeySpace.REDRIVE, request);
		MapSqlParameterSource values = AuditValues.of(audit)
			.addValue("id", jobId)
			.addValue("new_id", this.ids.next())
			.addValue("request", digest.bytes(), Types.BINARY)
			.addValue("once", once);
		Answer answer = this.transaction.write("redrive a job", (session) -> {
			RecoveryLock.acquire(session, jobId);
			return decide(session.jdbc(), jobId, values, once);
		});
		UUID job = Objects.requireNonNull(answer.job());
		if (!jobId.equals(answer.redriveOf())) {
			throw new EnqueueIdempotencyConflictException(new Conflict(SCOPE, request.preview(), digest.text(),
					request.length(), job, List.of("jobId"), List.of()), null);
		}
		String queue = answer.queue();
		if (queue != null) {
			this.transaction.afterCommit(() -> this.wakeUps.accepted(queue, 0));
		}
		return new Redrive(job, queue != null);
	}

	private static Answer decide(SchemaJdbc jdbc, UUID jobId, MapSqlParameterSource values, boolean once) {
		for (int round = 0; round < Rounds.MAX; round++) {
			Answer answer = jdbc.query(REDRIVE_JOB, values, Answer::read).get(0);
			if (answer.job() != null) {
				if (answer.passesKey()) {
					jdbc.update(PASS_KEY_ON, values);
				}
				if (answer.queue() != null) {
					RecoveredOccurrences.hold(jdbc, List.of(answer.job()));
					new Waiters(jdbc).holdRedriven(jobId, answer.job());
				}
				return answer;
			}
			if (answer.newer() != null) {
				throw new NotADeadLetterException(jobId, answer.newer());
			}
			if (answer.obstacle() != null) {
				throw new NotADeadLetterException(answer.obstacle(), jobId);
			}
			if (!answer.dead() || once) {
				throw new NotADeadLetterException(jobId);
			}
		}
		throw new CannotAcquireLockException("Dead letter %s was modified concurrently; try again".formatted(jobId));
	}

	/**
	 * The answer of one statement.
	 *
	 * @param job the new job, or the one that the same request has made before;
	 * {@code null} for neither
	 * @param queue the queue of a new job, otherwise {@code null}
	 * @param redriveOf the dead letter that the job was made of
	 * @param passesKey whether the dead letter holds a key that is to pass on to the new
	 * job
	 * @param dead whether the given job is a dead letter
	 * @param newer the newer job that has replaced it, {@code null} for none
	 * @param obstacle what else prevents the redrive, {@code null} for nothing
	 */
	private record Answer(@Nullable UUID job, @Nullable String queue, @Nullable UUID redriveOf, boolean passesKey,
			boolean dead, @Nullable UUID newer, @Nullable RecoveryObstacle obstacle) {

		static Answer read(ResultSet row, int index) throws SQLException {
			return new Answer(row.getObject("job_id", UUID.class), row.getString("queue"),
					row.getObject("redrive_of", UUID.class), row.getBoolean("passes_key"), row.getBoolean("dead"),
					row.getObject("newer_id", UUID.class), Obstacles.read(row));
		}

	}

}
