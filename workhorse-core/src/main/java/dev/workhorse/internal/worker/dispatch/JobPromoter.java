package dev.workhorse.internal.worker.dispatch;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import com.fasterxml.jackson.databind.JsonNode;
import dev.workhorse.internal.durable.CancelChildren;
import dev.workhorse.internal.json.LimitsJson;
import dev.workhorse.internal.link.LinkChecker;
import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.recurring.RecoveredOccurrences;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.wakeup.Idleness;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.internal.worker.lease.LeaseRecoverer;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Makes jobs ready when they are due or have nothing left to wait for, and polls for what
 * wake-ups have missed: ready jobs, events, expired leases. Every node does it; whoever
 * comes first wins, and nobody waits for anybody.
 */
public final class JobPromoter extends Loop implements WakeUps.Listener {

	private static final SqlStatement PROMOTE_JOBS = SqlStatement.load(JobPromoter.class, "promote-jobs.sql");

	private static final int MAX_JOBS = 1_000;

	private final SchemaJdbc jdbc;

	private final Duration pollInterval;

	private final Collection<String> types;

	private final StoreDispatchers dispatchers;

	private final LeaseRecoverer recoverer;

	private final LinkChecker links;

	private final Map<String, CrowdedQueue> crowdedQueues = new HashMap<>();

	private final OldSnapshot snapshot;

	private final Lookback lookback;

	private boolean leasesWereExpired;

	/** When the last poll that succeeded began. */
	private volatile @Nullable Long polledAt;

	private long nextPoll = System.nanoTime();

	private @Nullable Idleness idleness;

	private Duration idlePollInterval = Duration.ZERO;

	public JobPromoter(SchemaJdbc jdbc, Duration pollInterval, Collection<String> types, StoreDispatchers dispatchers,
			LeaseRecoverer recoverer, LinkChecker links, OldSnapshot snapshot) {
		super("job-promoter");
		this.jdbc = jdbc;
		this.pollInterval = pollInterval;
		this.types = types;
		this.dispatchers = dispatchers;
		this.recoverer = recoverer;
		this.links = links;
		this.snapshot = snapshot;
		this.lookback = new Lookback(snapshot);
	}

	/**
	 * Poll less often while the store is idle. Call it before the start.
	 */
	public void slowDownWhileIdle(Idleness idleness, int factor) {
		this.idleness = idleness;
		this.idlePollInterval = this.pollInterval.multipliedBy(factor);
		idleness.onActive(() -> wake(this.pollInterval));
	}

	@Override
	public void onRecall() {
		// limits may have been overridden
		wake();
	}

	@Override
	public void onScheduled(Duration delay) {
		wake(delay);
	}

	@Override
	public void onSuperseded(UUID jobId) {
		// its children may have to be cancelled
		wake();
	}

	/**
	 * How long ago a poll last succeeded, {@code null} if none has.
	 */
	public @Nullable Duration sincePoll() {
		Long last = this.polledAt;
		return (last != null) ? Duration.ofNanos(System.nanoTime() - last) : null;
	}

	@Override
	protected Duration round() {
		long start = System.nanoTime();
		boolean pollIsDue = start - this.nextPoll >= 0;
		Promoted promoted = this.lookback.scan((since) -> promote(pollIsDue, since));
		Progress progress = promoted.progress();
		keepUp(progress);
		this.dispatchers.overrideLimits(promoted.overrides());
		promoted.queues().forEach((queue) -> this.dispatchers.wake(queue, progress.promotedSince()));
		promoted.crowdedQueues().stream().filter(this::hasHandledJob).forEach(this.dispatchers::wake);
		Duration nextLinkCheck = this.links.checkIfDue(promoted.nextLinkCheck());
		if (promoted.childrenToCancel()) {
			CancelChildren.ofEndedParents(this.jdbc);
		}
		if (promoted.occurrencesRecovered()) {
			RecoveredOccurrences.release(this.jdbc).forEach(this.dispatchers::wake);
		}
		if (promoted.eventsPending()) {
			this.dispatchers.events().onEvent();
		}
		if (promoted.nextOccurrence() != null) {
			this.dispatchers.recurring().expect(promoted.nextOccurrence());
		}
		if (progress.polled()) {
			this.leasesWereExpired = promoted.leasesExpired();
			// recovered jobs keep their position
			this.recoverer.recover(promoted.leasesExpired())
				.forEach((queue) -> this.dispatchers.wake(queue, Lookback.START));
			this.polledAt = start;
			this.nextPoll = start + this.pollInterval.toNanos();
		}
		Duration untilPoll = untilPoll(promoted);
		return sooner(promoted.nextDue(), sooner(nextLinkCheck, untilPoll));
	}

	private void keepUp(Progress progress) {
		this.snapshot.onClock(progress.at());
		if (progress.dueLeftSince() != null) {
			this.lookback.moveBack(progress.dueLeftSince());
		}
		if (progress.deadAttempts() != null) {
			this.snapshot.onCount(progress.deadAttempts());
			if (this.snapshot.exists()) {
				// from now on they poll with their own claims
				this.dispatchers.queues().values().forEach(Loop::wake);
			}
		}
	}

	private static Duration sooner(@Nullable Duration optional, Duration other) {
		return (optional != null && optional.compareTo(other) < 0) ? optional : other;
	}

	private Duration untilPoll(Promoted promoted) {
		Duration regular = Duration.ofNanos(Math.max(0, this.nextPoll - System.nanoTime()));
		if (this.idleness != null && promoted.foundWork()) {
			this.idleness.onChange();
			// The node with the handler or a free slot may be resting.
			this.idleness.announceChange();
		}
		if (this.idleness == null || !this.idleness.mayRest()) {
			return regular;
		}
		Duration occurrence = promoted.nextOccurrence();
		return (occurrence != null && occurrence.compareTo(this.idlePollInterval) < 0)
				? Collections.max(List.of(regular, occurrence)) : this.idlePollInterval;
	}

	private boolean hasHandledJob(String crowdedQueue) {
		return this.crowdedQueues.computeIfAbsent(crowdedQueue, (queue) -> new CrowdedQueue(this.jdbc, queue))
			.hasJobOf(this.types);
	}

	private Promoted promote(boolean pollIsDue, Instant since) {
		// under an old snapshot, a sweep is too rare to leave anything out
		boolean polls = pollIsDue || (this.snapshot.exists() && since.equals(Lookback.START));
		List<String> idle = (polls && !this.snapshot.exists()) ? this.dispatchers.idleQueues() : List.of();
		MapSqlParameterSource values = new MapSqlParameterSource("max_jobs", MAX_JOBS).addValue("polls", polls)
			.addValue("since", Lookback.text(since))
			.addValue("min_dead_attempts", OldSnapshot.MIN_DEAD_ATTEMPTS)
			.addValue("leases_were_expired", this.leasesWereExpired)
			.addValue("lease_ms", this.recoverer.lease().toMillis())
			.addValue("queues", SqlArrays.text(idle))
			.addValue("types", SqlArrays.text(this.types))
			.addValue("declared", SqlArrays.text(this.dispatchers.recurring().declared()))
			.addValue("unknown_zones", SqlArrays.text(this.dispatchers.recurring().unknownZones()));
		return this.jdbc.queryOne(PROMOTE_JOBS, values, (row, index) -> Promoted.of(row, Progress.of(row, polls)));
	}

	/**
	 * What a promotion tells later scans.
	 *
	 * @param at the database's time
	 * @param polled whether it was a poll
	 * @param promotedSince the earliest due time of the jobs that it made ready
	 * @param dueLeftSince from when on it has left due jobs, {@code null} if it left none
	 * @param deadAttempts how many an old snapshot keeps, {@code null} if not counted
	 */
	private record Progress(Instant at, boolean polled, Instant promotedSince, @Nullable Instant dueLeftSince,
			@Nullable Long deadAttempts) {

		static Progress of(ResultSet row, boolean polled) throws SQLException {
			Instant at = SqlValues.instant(row, "at");
			return new Progress(at, polled,
					Objects.requireNonNullElse(SqlValues.instantOrNull(row, "promoted_since"), at),
					SqlValues.instantOrNull(row, "due_left_since"), row.getObject("dead_attempts", Long.class));
		}

	}

	/**
	 * The answer to a promotion.
	 *
	 * @param queues the queues that have ready jobs: new ones or, if it polls, any that
	 * this node can run
	 * @param crowdedQueues the polled queues that begin with many jobs of other types
	 * @param nextDue how long until the next job is due, {@code null} if none is
	 * scheduled
	 * @param nextOccurrence how long until the next recurring job is due, {@code null} if
	 * there is none
	 * @param nextLinkCheck how long until a waiter is to be checked, {@code null} if none
	 * is
	 * @param childrenToCancel whether children of ended jobs are to be cancelled
	 * @param occurrencesRecovered whether retried or redriven occurrences are live
	 * @param eventsPending whether events wait to be dispatched
	 * @param leasesExpired whether a lease is over, if it polls
	 * @param overrides the overridden limits, by queue
	 * @param progress what it tells later scans
	 */
	private record Promoted(List<String> queues, List<String> crowdedQueues, @Nullable Duration nextDue,
			@Nullable Duration nextOccurrence, @Nullable Duration nextLinkCheck, boolean childrenToCancel,
			boolean occurrencesRecovered, boolean eventsPending, boolean leasesExpired, JsonNode overrides,
			Progress progress) {

		boolean foundWork() {
			return !this.queues.isEmpty() || !this.crowdedQueues.isEmpty() || this.childrenToCancel
					|| this.occurrencesRecovered || this.eventsPending || this.leasesExpired;
		}

		static Promoted of(ResultSet row, Progress progress) throws SQLException {
			return new Promoted(SqlValues.texts(row, "queues"), SqlValues.texts(row, "crowded_queues"),
					(row.getBoolean("more")) ? Duration.ZERO : millis(row, "next_due_ms"),
					millis(row, "next_occurrence_ms"), millis(row, "next_link_check_ms"),
					row.getBoolean("children_to_cancel"), row.getBoolean("occurrences_recovered"),
					row.getBoolean("events_pending"), row.getBoolean("leases_expired"),
					LimitsJson.parse(row.getString("overrides")), progress);
		}

		private static @Nullable Duration millis(ResultSet row, String column) throws SQLException {
			long millis = row.getLong(column);
			return (row.wasNull()) ? null : Duration.ofMillis(millis);
		}

	}

}
