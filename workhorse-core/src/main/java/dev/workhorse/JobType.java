package dev.workhorse;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares the job type of a payload class, so that callers and handlers need not name
 * it. Subclasses and implementations inherit it, unless they declare their own.
 *
 * <pre class="code">
 * &#64;JobType(value = "invoice.send", ttl = "7d", queue = "mail")
 * record SendInvoice(&#64;JobKey long invoiceId, String address) {
 * }
 * </pre>
 * <p>
 * Pass a {@code SendInvoice} to {@link Queue#enqueue(Object)}, and the
 * {@code @JobHandler} method that takes one runs it. By default, the queue is
 * {@code default}, and the key expires after 24 hours. The type is stored with each job,
 * so keep it when you rename the class.
 *
 * @see JobKey
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface JobType {

	/**
	 * The job type, 1 to 256 UTF-8 bytes. A placeholder is refused.
	 * @return the job type
	 */
	String value();

	/**
	 * How long a repeat with the same {@link JobKey} is recognised, up to 365 days, for
	 * example {@code 90d}, {@code P90D} or a placeholder.
	 * @return the ttl; empty means {@code workhorse.enqueue.idempotency-ttl}, which is
	 * {@code 24h} by default
	 */
	String ttl() default "";

	/**
	 * Whether the {@link JobKey} is held only while its job is unfinished, as with
	 * {@link EnqueueOptions#whileUnfinished(Idempotency)}. The payload must have a
	 * {@code JobKey}, and {@link #ttl()} must be empty. Such a key works with
	 * {@code Queue.enqueue}; {@code Conductor.invoke} refuses it.
	 * @return whether the key is free as soon as its job has ended; by default
	 * {@code false}
	 */
	boolean keyWhileUnfinished() default false;

	/**
	 * The queue for jobs whose request does not name one: 1 to 256 UTF-8 bytes, or a
	 * placeholder. A node that has the handler processes this queue, unless its
	 * concurrency for the queue is 0. Repeats of earlier requests are still recognized
	 * after you add or change the queue.
	 * <p>
	 * The queue also applies to child jobs, groups of jobs, recurring jobs, and the jobs
	 * of event listeners and subscribers, but not to a {@code Subscription} that you
	 * build yourself. A listener's {@code queue = "default"} counts as not set. Share the
	 * payload's class with all callers: if a caller uses another class and its node lacks
	 * the handler, the job goes into {@code default}.
	 * <p>
	 * If you start jobs with {@code Conductor.invoke}, do not repeat the queue in its
	 * options. A queue that is named in those options is part of the key that identifies
	 * related calls, so calls with and without the option do not replace each other.
	 * @return the queue; empty means {@code default}
	 */
	String queue() default "";

}
