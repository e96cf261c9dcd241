package dev.workhorse.internal.operations.recovery;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

import dev.workhorse.Bounds;
import dev.workhorse.internal.key.KeyHasher;
import dev.workhorse.internal.key.KeySpace;
import dev.workhorse.internal.link.Waiters;
import dev.workhorse.internal.recurring.RecoveredOccurrences;
import dev.workhorse.internal.sql.AuditValues;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.transaction.Session;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.DeadLetterFilter;
import dev.workhorse.operations.NotADeadLetterException;
import dev.workhorse.operations.RecoveryObstacle;
import dev.workhorse.operations.Retry;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Retries dead letters in place. A dead letter and the relatives that failed with it form
 * a group, which is retried in one transaction.
 */
public final class Retries {

	private static final SqlStatement FIND_RETRY_STATE = SqlStatement.load(Retries.class, "find-retry-state.sql");

	private static final SqlStatement RESTART_WAITS = SqlStatement.load(Retries.class, "restart-waits.sql");

	private static final SqlStatement RESUME_PARENTS = SqlStatement.load(Retries.class, "resume-parents.sql")
		.plannedAnew();

	private static final SqlStatement RETRY_JOBS = SqlStatement.load(Retries.class, "retry-jobs.sql");

	private final CallerTransaction transaction;

	private final KeyHasher hasher;

	private final WakeUps wakeUps;

	private final OpenLetters openLetters;

	public Retries(CallerTransaction transaction, KeyHasher hasher, WakeUps wakeUps) {
		this.transaction = transaction;
		this.hasher = hasher;
		this.wakeUps = wakeUps;
		this.openLetters = new OpenLetters(transaction);
	}

	public Retry retry(UUID jobId, String requestId, Audit audit) {
		Request request = request(requestId, audit);
		return announce(this.transaction.write("retry a job", (session) -> {
			RecoveryLock.acquire(session, jobId);
			State state = state(session.jdbc(), jobId, request);
			if (state.repeated()) {
				return Retried.NONE;
			}
			state.requireDeadLetter(jobId);
			return retryGroup(session.jdbc(), jobId, request);
		}));
	}

	public long retryAll(DeadLetterFilter filter, String requestId, Audit audit, boolean dryRun) {
		Request request = request(requestId, audit);
		// Only groups of several jobs are remembered: no other job comes up twice.
		Set<UUID> covered = new HashSet<>();
		return this.openLetters.forEachRecoverable(filter, (letter) -> {
			if (covered.contains(letter.id())) {
				return 0;
			}
			List<UUID> group = (dryRun) ? groupIfOpen(letter.id(), request)
					: retryIfOpen(letter.id(), request).jobIds();
			long added = group.stream().filter((member) -> !covered.contains(member)).count();
			if (group.size() > 1) {
				covered.addAll(group);
			}
			return added;
		});
	}

	/**
	 * Retry a dead letter that the caller has locked.
	 * @param jdbc the transaction
	 * @param jobId the job
	 * @param request the request
	 * @param readyQueues takes the queues to wake after the commit
	 * @return whether this request has retried the job, now or together with a relative
	 */
	public static boolean retryLocked(SchemaJdbc jdbc, UUID jobId, Request request, Consumer<String> readyQueues) {
		State state = state(jdbc, jobId, request);
		if (state.isOpen()) {
			retryGroup(jdbc, jobId, request).queues().forEach(readyQueues);
		}
		return state.isOpen() || state.repeated();
	}

	/**
	 * Lock and retry those of the given jobs that are open dead letters, with their
	 * relatives.
	 */
	public Slice retrySlice(Session session, List<UUID> jobIds, Request request) {
		List<UUID> retried = new ArrayList<>();
		Set<UUID> repeated = new HashSet<>();
		for (UUID jobId : jobIds) {
			RecoveryLock.acquire(session, jobId);
			State state = state(session.jdbc(), jobId, request);
			if (state.isOpen()) {
				retried.addAll(announce(retryGroup(session.jdbc(), jobId, request)).jobIds());
			}
			else if (state.repeated() && !retried.contains(jobId)) {
				repeated.add(jobId);
			}
		}
		return new Slice(retried, repeated);
	}

	/**
	 * List the jobs that a retry of the given open dead letters would revive.
	 */
	public static List<UUID> relatives(SchemaJdbc jdbc, List<UUID> jobIds) {
		RetryGroups groups = new RetryGroups();
		return jobIds.stream().flatMap((jobId) -> group(jdbc, jobId, groups).stream()).distinct().toList();
	}

	public Request request(String requestId, Audit audit) {
		List<String> parts = List.of("retry", Bounds.key("requestId", requestId));
		return new Request(HexFormat.of().formatHex(this.hasher.digest(KeySpace.REDRIVE, parts).bytes()), audit,
				new RetryGroups());
	}

	private List<UUID> groupIfOpen(UUID jobId, Request request) {
		return this.transaction.execute((session) -> state(session.jdbc(), jobId, request).isOpen()
				? group(session.jdbc(), jobId, request.groups()) : List.<UUID>of());
	}

	private Retry retryIfOpen(UUID jobId, Request request) {
		return announce(this.transaction.write("retry a job", (session) -> {
			RecoveryLock.acquire(session, jobId);
			return state(session.jdbc(), jobId, request).isOpen() ? retryGroup(session.jdbc(), jobId, request)
					: Retried.NONE;
		}));
	}

	private static State state(SchemaJdbc jdbc, UUID jobId, Request request) {
		return jdbc.queryOne(FIND_RETRY_STATE, request.values().addValue("id", jobId), State::read);
	}

	public static List<UUID> group(SchemaJdbc jdbc, UUID jobId, RetryGroups groups) {
		List<UUID> family = groups.find(jdbc, jobId);
		return Stream.concat(family.stream(), new Waiters(jdbc).failedDependents(family).stream()).toList();
	}

	private static Retried retryGroup(SchemaJdbc jdbc, UUID jobId, Request request) {
		Waiters waiters = new Waiters(jdbc);
		List<UUID> group = new ArrayList<>(request.groups().find(jdbc, jobId));
		group.addAll(waiters.lockFailedDependents(group));
		MapSqlParameterSource values = request.values().addValue("ids", SqlArrays.uuid(group));
		jdbc.update(RESTART_WAITS, values);
		jdbc.update(RESUME_PARENTS, values);
		List<String> queues = jdbc.query(RETRY_JOBS, values, (row, index) -> row.getString("queue"));
		RecoveredOccurrences.hold(jdbc, group);
		waiters.holdRetried(group);
		return new Retried(List.copyOf(group), Set.copyOf(queues));
	}

	private Retry announce(Retried retried) {
		if (!retried.queues().isEmpty()) {
			this.transaction.afterCommit(() -> {
				retried.queues().forEach((queue) -> this.wakeUps.accepted(queue, 0));
				this.wakeUps.scheduled(Duration.ZERO);
			});
		}
		return retried;
	}

	/**
	 * A request to retry.
	 *
	 * @param digest the hash of its id
	 * @param audit the actor and the reason
	 * @param groups finds the jobs that it retries together
	 */
	public record Request(String digest, Audit audit, RetryGroups groups) {

		MapSqlParameterSource values() {
			return AuditValues.of(this.audit).addValue("request", this.digest);
		}

	}

	/**
	 * The outcome of a retry of several jobs.
	 *
	 * @param retried the jobs that are live again, including relatives
	 * @param repeated the given jobs that this request had retried before
	 */
	public record Slice(List<UUID> retried, Set<UUID> repeated) {
	}

	private record State(boolean dead, boolean dismissed, boolean repeated, @Nullable UUID successor,
			@Nullable RecoveryObstacle obstacle) {

		static State read(ResultSet row, int index) throws SQLException {
			return new State(row.getBoolean("dead"), row.getBoolean("dismissed"), row.getBoolean("repeated"),
					row.getObject("successor_id", UUID.class), Obstacles.read(row));
		}

		boolean isOpen() {
			return this.dead && !this.dismissed && !this.repeated && this.successor == null && this.obstacle == null;
		}

		void requireDeadLetter(UUID jobId) {
			if (this.successor != null) {
				throw new NotADeadLetterException(jobId, this.successor);
			}
			if (!this.dead) {
				throw new NotADeadLetterException(jobId);
			}
			if (this.obstacle != null) {
				throw new NotADeadLetterException(this.obstacle, jobId);
			}
		}

	}

	private record Retried(List<UUID> jobIds, Set<String> queues) implements Retry {

		static final Retried NONE = new Retried(List.of(), Set.of());

		@Override
		public boolean isRepeat() {
			return this.jobIds.isEmpty();
		}

	}

}
