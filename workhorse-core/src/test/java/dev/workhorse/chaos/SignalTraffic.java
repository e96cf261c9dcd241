package dev.workhorse.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueResult;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.workflow.SignalOptions;
import dev.workhorse.workflow.SignalRefusedException;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Jobs that wait for two keyed signals from a job that may run many times, and callers
 * who await the result. A lost signal or wake-up leaves a job waiting, which fails the
 * run.
 */
final class SignalTraffic implements Traffic {

	private static final String RECEIVER = "signalled";

	private static final String SENDER = "signalling";

	private static final Duration HOUR = Duration.ofHours(1);

	private static final String WRONG_RESULT = """
			select format('%s: awaited %s, stored %s', stored.id, awaited.result, stored.result)
			from unnest(cast(? as uuid[]), cast(? as text[])) as awaited (id, result)
			join stored on stored.id = awaited.id
			where stored.result is distinct from awaited.result
			""";

	private final Map<UUID, CompletableFuture<String>> awaited = new ConcurrentHashMap<>();

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(node.handler(RECEIVER, (work, job) -> {
			job.invokeChild("sender", SENDER, work);
			for (int number = 1; number <= 2; number++) {
				if (job.awaitSignal("step-" + number, "number", Integer.class, HOUR) != number) {
					throw new PermanentFailureException("Signal " + number + " is repeated or out of order");
				}
			}
			return node.run(work, job);
		}), node.handler(SENDER, (work, job) -> {
			Workhorse workhorse = node.workhorse().get();
			UUID receiver = workhorse.jobs().find(job.jobId()).orElseThrow().parentId();
			workhorse.workflows().signal(receiver, "number", 1, SignalOptions.idempotencyKey("first"));
			node.nature().mayFail(30);
			workhorse.workflows().signal(receiver, "number", 2, SignalOptions.idempotencyKey("second"));
			return node.run(work, job);
		}).noRetryFor(SignalRefusedException.class));
	}

	@Override
	public void call(Caller caller) {
		List<UUID> jobs = new ArrayList<>();
		caller.ask(RECEIVER, Caller.fresh(RECEIVER), (work) -> {
			EnqueueResult result = caller.queue().enqueueWithResult(RECEIVER, work, EnqueueOptions.defaults());
			jobs.add(result.jobId());
			return Answer.of(result);
		});
		// a commit whose answer was lost may still be on its way
		caller.maintain(RECEIVER,
				() -> jobs.stream()
					.filter((job) -> caller.jobs().find(job).isPresent())
					.forEach((job) -> this.awaited.put(job, caller.workflows().awaitAsync(job, String.class, HOUR))));
	}

	@Override
	public Map<String, Integer> situations(JdbcTemplate jdbc, Requests requests) {
		return Map.of("awaited jobs", this.awaited.size());
	}

	@Override
	public void check(Evidence evidence) {
		evidence.checkRequests(RECEIVER);
		UUID[] jobs = this.awaited.keySet().toArray(UUID[]::new);
		Polling.await("end of all waits").until(() -> this.awaited.values().stream().allMatch(Future::isDone));
		String[] results = Stream.of(jobs)
			.map((job) -> this.awaited.get(job).exceptionally(Throwable::toString).join())
			.toArray(String[]::new);
		evidence.check("a caller gets the stored result", WRONG_RESULT, jobs, results);
	}

}
