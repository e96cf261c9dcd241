package dev.workhorse.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobItem;
import org.jspecify.annotations.Nullable;

/**
 * Batch handlers. A call runs within one step, and every item is then checked as if it
 * had a handler of its own. Other steps can come between the call and its recorded
 * results.
 */
final class Batches {

	private static final int SIZE = 4;

	private static final ThreadLocal<List<List<JobItem<Integer>>>> CALLS = ThreadLocal.withInitial(ArrayList::new);

	private Batches() {
	}

	static HandlerDefinition definition(String type) {
		return HandlerDefinition.ofBatch(type, Integer.class, SIZE, (items) -> {
			CALLS.get().add(items);
			for (JobItem<Integer> item : items) {
				if (fails(item.payload(), item.context())) {
					item.fail(new IllegalStateException("failed"));
				}
				else {
					item.succeed(item.payload());
				}
			}
		});
	}

	private static boolean fails(int payload, JobContext job) {
		return job.attempt() <= payload % 3;
	}

	/** Fill and run the batches that begin with these claims. */
	static void run(World world, Node node, List<Claim> first) {
		if (first.isEmpty()) {
			return;
		}
		CALLS.remove();
		List<Claim> claims = new ArrayList<>(first);
		claims.addAll(Claims.register(world, node,
				node.worker.runBatches(first.stream().map((claim) -> claim.held).toList())));
		Map<UUID, Integer> payloads = new HashMap<>();
		for (List<JobItem<Integer>> call : CALLS.get()) {
			call.forEach((item) -> payloads.put(item.context().jobId(), item.payload()));
			call.forEach((item) -> checkSize(world.jobs.get(item.context().jobId()), call.size()));
			world.reached((call.size() > 1) ? "batch of several" : "batch of one");
		}
		claims.forEach((claim) -> begin(world, claim, payloads.get(claim.job.id)));
		for (Claim claim : claims) {
			if (claim.handler.isRunning()) {
				claim.handler.perform(null);
				claim.end((fails(claim.job.content, claim.held.context())) ? Claim.Result.FAILED
						: Claim.Result.SUCCEEDED);
			}
		}
	}

	private static void checkSize(Job job, int size) {
		boolean lastOfSeveral = job.attempts > 1 && job.attempts == job.maxAttempts;
		Violation.require(size == 1 || (!lastOfSeveral && size * Math.pow(2, job.attempts - 1) <= SIZE),
				"Retries run in smaller batches", job, size);
	}

	private static void begin(World world, Claim claim, @Nullable Integer payload) {
		if (claim.held.isReleased()) {
			world.limits.onRefusal(claim);
			return;
		}
		Claims.begin(world, claim, () -> {
			if (payload != null) {
				HandlerThread.handle(payload, claim.held.context());
			}
		});
	}

}
