package dev.workhorse.internal.view;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * A node that runs jobs.
 *
 * @param id its id, which changes with each start of the node
 * @param name its name
 * @param queues the queues it works on
 * @param types the job types it handles
 * @param slots how many jobs it runs at once
 * @param startedAt when it started
 * @param aliveUntil when it counts as dead unless it sends another heartbeat
 * @param alive whether {@code aliveUntil} is in the future
 */
public record WorkerNode(UUID id, String name, List<String> queues, List<String> types, int slots, Instant startedAt,
		Instant aliveUntil, boolean alive) {

}
