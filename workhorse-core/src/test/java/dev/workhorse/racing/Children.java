package dev.workhorse.racing;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

import dev.workhorse.handler.ChildOptions;
import dev.workhorse.racing.Change.Kind;
import dev.workhorse.runtime.WorkhorseBuilder;

/**
 * Parents that start children and wait for them.
 */
final class Children implements Feature {

	static final String PARENT = "parent";

	private static final List<String> NAMES = List.of("first", "second");

	private static final String RULE = "A parent goes on after its children, which it starts once";

	private final Map<UUID, Set<UUID>> children = new ConcurrentHashMap<>();

	@Override
	public void configure(WorkhorseBuilder node, Round round) {
		node.handler(Handlers.handler(round, PARENT, (work, job) -> {
			Random random = new Random(work.number());
			for (String name : NAMES) {
				ChildOptions options = ChildOptions.defaults()
					.queue(Round.QUEUES.get(random.nextInt(Round.QUEUES.size())));
				UUID child = job.invokeChild(name, Handlers.TYPES.get(random.nextInt(Handlers.TYPES.size())),
						round.work(random, 30), (random.nextBoolean()) ? options.cancelWithParent() : options);
				this.children.computeIfAbsent(job.jobId(), (parent) -> ConcurrentHashMap.newKeySet()).add(child);
			}
			job.awaitAll(NAMES, Object.class);
		}));
	}

	@Override
	public List<Move> moves() {
		return List.of(new Move("enqueue parents", 2, (caller) -> {
			List<Request> requests = caller.requests(1 + caller.random.nextInt(Round.SLICE));
			requests.forEach((request) -> request.type = PARENT);
			caller.enqueue("enqueue parents", requests, Request::toEnqueue);
		}));
	}

	@Override
	public void check(History history, Verdict verdict) {
		this.children
			.forEach((parent, ids) -> history.runs(parent).stream().filter((run) -> run.completed).forEach((run) -> {
				for (UUID child : ids) {
					verdict.require(
							ids.size() == NAMES.size()
									&& history.next(child, 0, (change) -> change.is(Kind.SUCCEEDED)) < run.end,
							RULE, ids, parent, child);
				}
			}));
	}

	@Override
	public List<String> expected() {
		return List.of(RULE);
	}

}
