package dev.workhorse.recurring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a {@code @JobHandler} method on a schedule: each occurrence is one job, however
 * many nodes there are. The method takes no payload, or one that may be {@code null}, and
 * optionally the {@link Occurrence}. All string attributes may contain <code>${…}</code>
 * placeholders and <code>#{…}</code> expressions.
 *
 * <pre class="code">
 * &#64;JobHandler("invoices.remind")
 * &#64;Recurring(cron = "0 0 6 * * MON-FRI", zone = "Europe/Berlin")
 * public void remind(Occurrence occurrence) {
 *     this.billing.remindOfInvoicesDueBy(occurrence.planned());
 * }
 * </pre>
 * <p>
 * Set one of {@link #cron()}, {@link #every()} and {@link #fixedDelay()}. By default,
 * times are in UTC and not in the JVM's zone, a run is skipped while the previous one is
 * running, and one job catches up on all runs that were missed.
 * <p>
 * Only a node with a worker and this annotation starts the runs. The annotation takes
 * over a recurring job of the same name that was made at run time. If you roll back a
 * deployment, the old schedule applies again about two minutes after the new nodes have
 * stopped. An old node that restarts during a rollout restores the old schedule for about
 * two minutes. If you remove the annotation and restore it within 30 days, the schedule
 * catches up.
 */
@Target({ ElementType.METHOD, ElementType.ANNOTATION_TYPE })
@Retention(RetentionPolicy.RUNTIME)
@Repeatable(Recurring.Several.class)
@Documented
public @interface Recurring {

	/**
	 * A cron expression as in Spring's {@code @Scheduled}: second, minute, hour, day of
	 * the month, month and day of the week, for example {@code 0 0 6 * * MON-FRI}, or a
	 * macro such as {@code @daily}. Unlike in Unix cron, a day must match both the day of
	 * the month and the day of the week.
	 * @return the cron expression; empty means none, and {@code -} switches the
	 * annotation off
	 */
	String cron() default "";

	/**
	 * The interval between two runs instead of a cron expression, as a duration in whole
	 * seconds. Intervals are counted from the epoch unless you set {@link #from()}:
	 * {@code 15m} runs on each quarter hour.
	 * @return the interval; empty means none, and {@code -} switches the annotation off
	 */
	String every() default "";

	/**
	 * The time from the end of one run to the next run, instead of a cron expression or
	 * an interval, as a duration in whole seconds. The first run is due at once. A run
	 * ends with its last attempt, whatever the outcome. Unless you choose a retry policy,
	 * a retry waits no longer than this delay.
	 * @return the delay; empty means none, and {@code -} switches the annotation off
	 */
	String fixedDelay() default "";

	/**
	 * The earliest planned time, for example {@code 2030-01-01}, {@code 2030-01-01 06:00}
	 * or {@code 2030-01-01T06:00:00+01:00}. A date means the start of that day. An
	 * interval is counted from this time, and a schedule with a fixed delay first runs at
	 * this time. Planned times that are already more than a minute old when the recurring
	 * job is stored are not caught up.
	 * @return the start; empty means none
	 */
	String from() default "";

	/**
	 * The latest planned time, written like {@link #from()}. A date means the start of
	 * that day, so add {@code 23:59:59} to include the whole day. The time may have
	 * passed.
	 * @return the end; empty means none
	 */
	String until() default "";

	/**
	 * The time zone of the cron expression, and of a start or end without an offset, for
	 * example {@code Europe/Berlin}.
	 * @return the zone; empty means {@code workhorse.recurring.zone}, UTC by default
	 */
	String zone() default "";

	/**
	 * The name by which the recurring job is known, 1 to 256 UTF-8 bytes. Keep the name
	 * when you move the method, so that the schedule continues where it left off.
	 * @return the name; empty means the job type
	 */
	String name() default "";

	/**
	 * The queue of the jobs that the schedule creates.
	 * @return the queue; empty means that of the job type, or else {@code default}
	 */
	String queue() default "";

	/**
	 * The only job store in which the job recurs, if the application declares several.
	 * @return the name of the store; empty means every store
	 */
	String store() default "";

	/**
	 * Whether a planned run starts even if the previous run has not ended. Without
	 * overlap, a new run is skipped if the previous one is running, and replaces the
	 * previous one if that is still waiting to start.
	 * @return whether occurrences may overlap; by default {@code false}
	 */
	boolean overlap() default false;

	/**
	 * Whether one job makes up for the planned runs that were missed while no node ran.
	 * @return whether to catch up; by default {@code true}
	 */
	boolean catchUp() default true;

	/**
	 * Several {@link Recurring} annotations on one method, each with a name of its own.
	 */
	@Target({ ElementType.METHOD, ElementType.ANNOTATION_TYPE })
	@Retention(RetentionPolicy.RUNTIME)
	@Documented
	@interface Several {

		/**
		 * The annotations.
		 * @return the annotations
		 */
		Recurring[] value();

	}

}
