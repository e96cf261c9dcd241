package dev.workhorse;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares the job type of a payload class, so that callers and handlers need not name
 * it: {@code queue.enqueue(new CaptureInvoice(4711, amount))}. Subclasses and
 * implementations inherit it, unless they declare their own.
 *
 * @see JobKey
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface JobType {

	/**
	 * The job type, 1 to 256 UTF-8 bytes. Placeholders are not resolved.
	 * @return the job type
	 */
	String value();

	/**
	 * How long a repeat with the same {@link JobKey} is recognised, up to 365 days, for
	 * example {@code 90d}, {@code P90D} or a placeholder.
	 * @return the ttl; empty means {@code workhorse.enqueue.idempotency-ttl}
	 */
	String ttl() default "";

	/**
	 * The queue of jobs whose request names none, 1 to 256 UTF-8 bytes, or a placeholder.
	 * A node that has the handler works on this queue, unless its concurrency there is 0.
	 * Stored keys still answer their repeats after you add or change it.
	 * @return the queue; empty means {@code default}
	 */
	String queue() default "";

}
