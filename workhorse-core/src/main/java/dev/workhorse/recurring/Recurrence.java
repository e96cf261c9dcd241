package dev.workhorse.recurring;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Optional;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.JobOptions;
import dev.workhorse.internal.api.AcceptedCron;
import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.api.GivenOptions;
import dev.workhorse.internal.api.JobField;
import org.jspecify.annotations.Nullable;

/**
 * The schedule and options of a recurring job: the programmatic form of
 * {@link Recurring}. Immutable: every method returns a copy.
 */
public final class Recurrence extends JobOptions<Recurrence> {

	static {
		AcceptedCron.register((expression) -> of(CronTimetable.parse(expression)));
	}

	private final Timetable timetable;

	/**
	 * The start and end of the schedule.
	 */
	private final Lifetime lifetime;

	private final @Nullable ZoneId zone;

	private final boolean allowsOverlappingRuns;

	private final boolean catchesUpMissedRuns;

	private final @Nullable String store;

	private Recurrence(GivenOptions given, Timetable timetable, Lifetime lifetime, @Nullable ZoneId zone,
			boolean overlap, boolean catchUp, @Nullable String store) {
		super(given);
		this.store = store;
		this.timetable = timetable;
		this.lifetime = lifetime;
		this.zone = zone;
		this.allowsOverlappingRuns = overlap;
		this.catchesUpMissedRuns = catchUp;
	}

	/**
	 * Run at the times of a cron expression.
	 * <p>
	 * {@code W} and {@code L-n} stay within the month, so a month without that day has no
	 * run.
	 * @param expression second, minute, hour, day of the month, month and day of the
	 * week, for example {@code 0 0 6 * * MON-FRI}, or a macro such as {@code @daily}
	 * @return the recurrence
	 * @throws InvalidRequestException if it is not a cron expression, never fires, or has
	 * over 10,000 characters
	 */
	public static Recurrence cron(String expression) {
		if (Bounds.required("cron", expression).length() > Bounds.MAX_CRON_LENGTH) {
			throw new InvalidRequestException("cron", "at most %,d characters".formatted(Bounds.MAX_CRON_LENGTH),
					"%,d characters".formatted(expression.length()));
		}
		return of(CronTimetable.parse(expression));
	}

	/**
	 * Run at regular intervals, counted from the epoch unless you set
	 * {@link #from(Instant)}: an interval of 15 minutes runs on each quarter hour.
	 * @param interval 1 second to 365 days in whole seconds
	 * @return the recurrence
	 */
	public static Recurrence every(Duration interval) {
		return of(new Timetable.Interval(interval));
	}

	/**
	 * Run at once, and then a fixed time after each run has ended, whatever its outcome.
	 * <p>
	 * Intervals and delays are whole seconds, from 1 second to 365 days. A manual run or
	 * a retry of the last run reschedules the next run. After a resume or a change of the
	 * delay, the delay counts from the end of the last run. If the last job is purged, or
	 * its handler keeps running after its timeout, the delay counts from when a node
	 * notices the end. A node notices within a minute. After a long run, noticing can
	 * take as long as that run lasted, but no longer than the delay.
	 * @param delay 1 second to 365 days in whole seconds
	 * @return the recurrence
	 * @see Recurring#fixedDelay()
	 */
	public static Recurrence fixedDelay(Duration delay) {
		return of(new Timetable.Delay(delay));
	}

	private static Recurrence of(Timetable timetable) {
		return new Recurrence(GivenOptions.NONE, timetable, Lifetime.ENDLESS, null, false, true, null);
	}

	/**
	 * Plan no run before a time. An interval is counted from this time, and a schedule
	 * with a fixed delay first runs at this time. Pass a stored time rather than the
	 * current time, so that a repeated {@code put} changes nothing.
	 * @param start the earliest planned time
	 * @return a changed copy
	 * @throws InvalidRequestException if it is after the end
	 * @see Recurring#from()
	 */
	public Recurrence from(Instant start) {
		return with(new Lifetime(Bounds.time("from", start), until()));
	}

	/**
	 * Plan no run after the given time, which may be in the past.
	 * <p>
	 * A missed run that was due before the end still catches up. If no planned time lies
	 * between the start and the end, {@code put} stores an ended schedule, and an
	 * annotation fails at startup. An ended schedule that was made at run time is kept as
	 * long as a succeeded job, and at least as long as its last job, unless it is paused.
	 * @param end the latest planned time
	 * @return a changed copy
	 * @throws InvalidRequestException if it is before the start
	 */
	public Recurrence until(Instant end) {
		return with(new Lifetime(from(), Bounds.time("until", end)));
	}

	private Recurrence with(Lifetime lifetime) {
		return new Recurrence(given(), this.timetable, lifetime, this.zone, this.allowsOverlappingRuns,
				this.catchesUpMissedRuns, this.store);
	}

	/**
	 * Read the cron expression in a time zone.
	 * @param zone the zone, for example {@code Europe/Berlin}; default
	 * {@code workhorse.recurring.zone}, which is UTC unless configured
	 * @return a copy with the zone
	 * @throws InvalidRequestException if there is no such zone
	 */
	public Recurrence zone(String zone) {
		try {
			return zone(ZoneId.of(zone));
		}
		catch (DateTimeException ex) {
			throw new InvalidRequestException("zone", "a time zone such as Europe/Berlin or UTC", "'" + zone + "'");
		}
	}

	/**
	 * Read the cron expression in a time zone.
	 * @param zone the zone
	 * @return a copy with the zone
	 */
	public Recurrence zone(ZoneId zone) {
		return new Recurrence(given(), this.timetable, this.lifetime, zone, this.allowsOverlappingRuns,
				this.catchesUpMissedRuns, this.store);
	}

	/**
	 * Choose whether a planned run starts even if the previous run has not ended.
	 * @param overlap whether they may overlap; default {@code false}
	 * @return a changed copy
	 * @throws InvalidRequestException if runs with a fixed delay are to overlap
	 * @see Recurring#overlap()
	 */
	public Recurrence overlap(boolean overlap) {
		if (overlap && fixedDelay() != null) {
			throw new InvalidRequestException("overlap",
					"false with 'fixedDelay', which waits for the end of each run; use 'every' instead", "true");
		}
		return new Recurrence(given(), this.timetable, this.lifetime, this.zone, overlap, this.catchesUpMissedRuns,
				this.store);
	}

	/**
	 * Choose whether one job makes up for the planned runs that were missed while no node
	 * ran.
	 * <p>
	 * Without catching up, a run that is more than a minute late is dropped. The period
	 * from {@link Occurrence#previous()} to {@link Occurrence#planned()} of the next run
	 * then covers the dropped run.
	 * @param catchUp whether to catch up; default {@code true}
	 * @return a changed copy
	 */
	public Recurrence catchUp(boolean catchUp) {
		return new Recurrence(given(), this.timetable, this.lifetime, this.zone, this.allowsOverlappingRuns, catchUp,
				this.store);
	}

	/**
	 * Declare a handler's recurring job in only one of several job stores.
	 * @param store the name of the store; default: every store
	 * @return a changed copy
	 */
	public Recurrence store(String store) {
		Bounds.name("store", store);
		return new Recurrence(given(), this.timetable, this.lifetime, this.zone, this.allowsOverlappingRuns,
				this.catchesUpMissedRuns, store);
	}

	/**
	 * Return the only job store in which the job recurs.
	 * @return its name, or {@code null} for every store
	 */
	public @Nullable String store() {
		return this.store;
	}

	@Override
	protected Recurrence with(GivenOptions given) {
		if (given.fields().contains(JobField.DEADLINE)) {
			throw new InvalidRequestException("deadline", "left out of a recurring job; use executionTimeout", "set");
		}
		return new Recurrence(given, this.timetable, this.lifetime, this.zone, this.allowsOverlappingRuns,
				this.catchesUpMissedRuns, this.store);
	}

	/**
	 * Compute the next run time.
	 * @param after the time to search from
	 * @return the first planned time after it
	 * @throws IllegalStateException if the recurrence ends before that
	 * @see #findNext(Instant)
	 */
	public Instant next(Instant after) {
		return findNext(after).orElseThrow(() -> new IllegalStateException(
				"There is no run of %s after %s; use findNext with a recurrence that ends".formatted(this, after)));
	}

	/**
	 * Compute the next run time of a recurrence that may end.
	 * @param after the time to search from; with a fixed delay, the end of a run
	 * @return the first planned time after it, or nothing if the recurrence ends before
	 */
	public Optional<Instant> findNext(Instant after) {
		ZoneId zone = Objects.requireNonNullElse(this.zone, ZoneOffset.UTC);
		Instant start = from();
		Instant next = (start != null) ? this.timetable.next(after, zone, start) : this.timetable.next(after, zone);
		if (next == null || !next.isAfter(after)) {
			throw new IllegalStateException("Cannot find a run of %s after %s (got %s); use another cron expression"
				.formatted(this, after, next));
		}
		return (this.lifetime.endsBefore(next)) ? Optional.empty() : Optional.of(next);
	}

	/**
	 * Whether the schedule runs only at certain hours of the day, so that its time zone
	 * matters.
	 * @return whether the cron expression names an hour
	 */
	public boolean namesHour() {
		return this.timetable instanceof CronTimetable cron && !cron.matchesEveryHour();
	}

	/**
	 * The cron expression.
	 * @return the expression, {@code null} for an interval or a fixed delay
	 */
	public @Nullable String cron() {
		return (this.timetable instanceof CronTimetable cron) ? cron.expression() : null;
	}

	/**
	 * The interval.
	 * @return the interval, {@code null} for a cron expression or a fixed delay
	 */
	public @Nullable Duration every() {
		return (this.timetable instanceof Timetable.Interval interval) ? interval.length() : null;
	}

	/**
	 * The time from the end of one run to the next run.
	 * @return the delay, {@code null} for a cron expression or an interval
	 */
	public @Nullable Duration fixedDelay() {
		return (this.timetable instanceof Timetable.Delay delay) ? delay.length() : null;
	}

	/**
	 * The earliest planned time.
	 * @return the start, {@code null} for none
	 */
	public @Nullable Instant from() {
		return this.lifetime.from();
	}

	/**
	 * The latest planned time.
	 * @return the end, {@code null} for none
	 */
	public @Nullable Instant until() {
		return this.lifetime.until();
	}

	/**
	 * The time zone.
	 * @return the zone, {@code null} for the default
	 */
	public @Nullable ZoneId zone() {
		return this.zone;
	}

	/**
	 * Whether a run may start while the previous run has not ended.
	 * @return whether they may
	 */
	public boolean overlap() {
		return this.allowsOverlappingRuns;
	}

	/**
	 * Whether one job makes up for the planned runs that were missed while no node was
	 * running.
	 * @return whether they are
	 */
	public boolean catchUp() {
		return this.catchesUpMissedRuns;
	}

	@Override
	public String toString() {
		return "%s%s%s".formatted(this.timetable, (this.zone != null) ? " in " + this.zone : "", this.lifetime);
	}

}
