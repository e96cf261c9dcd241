/**
 * Observations of requests and attempts.
 * <p>
 * The producer span {@code workhorse.request} has the high-cardinality tags
 * {@code workhorse.job} and {@code workhorse.requests}, and ends before the caller's
 * transaction commits. The consumer span {@code workhorse.attempt} has
 * {@code workhorse.job} and {@code workhorse.attempt}. A batch gets one span, which joins
 * a trace only if all its jobs have the same parent. A request that replaces a job gives
 * the job the new trace, but a repeated request does not.
 * <p>
 * The observations become meters only if the registry has a meter handler. Workhorse
 * keeps its two long task timers on Spring Boot 4.2, unless you set
 * {@code management.metrics.observations.include-active-long-task-timer=false}.
 */
@NullMarked
package dev.workhorse.autoconfigure.observation;

import org.jspecify.annotations.NullMarked;
