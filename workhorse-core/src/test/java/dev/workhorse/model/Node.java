package dev.workhorse.model;

import java.time.Duration;
import java.util.Set;

import dev.workhorse.JobOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;

/** A real node, and until when the others must consider it alive. */
final class Node {

	static final int LEASE_MINUTES = 10;

	final Workhorse workhorse;

	final SteppedWorker worker;

	long aliveUntil;

	boolean crashed;

	/** The queues in which its last poll may have found keys with limits of their own. */
	Set<String> queuesWithOwnLimits = Set.of();

	/** How many of its attempts have failed in a way that a breaker may count. */
	int failures;

	Node(World world) {
		Duration retention = Duration.ofMinutes(Retention.MINUTES);
		WorkhorseBuilder builder = world.store.builder()
			.manual()
			.concurrencyKeys((name, payload) -> name.equals(Events.NAME) ? Events.groupOf((int) payload)
					: world.keys.resolvedGroups.get(payload))
			.workOn(JobOptions.DEFAULT_QUEUE, 0)
			.lease(Duration.ofMinutes(LEASE_MINUTES))
			.maxAttempts(Program.DEFAULT_ATTEMPTS)
			.retryPolicy(RetryPolicy.fixed(Duration.ofMinutes(Program.BACKOFF_MINUTES)))
			.retention(retention, Duration.ofDays(14), retention);
		world.queues.forEach((queue, kind) -> world.configured.getOrDefault(queue, kind).configure(builder, queue));
		// the first nodes have a breaker, and those that replace them have none
		if (world.nodes.size() < World.NODES) {
			world.queues.keySet().forEach((queue) -> builder.pauseAfterFailures(queue, Outages.THRESHOLD));
		}
		for (Program program : Program.values()) {
			builder.handler(program.definition().executionTimeout(Duration.ofHours(1)));
		}
		this.workhorse = builder.build();
		this.worker = new SteppedWorker(this.workhorse);
		world.configured.keySet()
			.forEach((queue) -> this.worker.readOverride(queue, Internals.of(this.workhorse).jobs()));
		world.ownLimits.onForgotten();
		this.aliveUntil = world.now + Time.minutes(LEASE_MINUTES);
	}

}
