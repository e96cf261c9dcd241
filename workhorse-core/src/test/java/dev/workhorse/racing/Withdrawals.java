package dev.workhorse.racing;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

import dev.workhorse.RetryPolicy;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.racing.Change.Kind;
import dev.workhorse.runtime.WorkhorseBuilder;

/**
 * Callers plan, move and cancel the job of one key, while workers start, retry and
 * supersede it.
 */
final class Withdrawals implements Feature {

	private static final String NAME = "reminder";

	private static final InvokeOptions KEY = InvokeOptions.latest("hearing").queue(NAME);

	private static final String CANCEL = "cancel by key";

	private static final String FIND = "findUnfinished";

	private static final String REACHES_ALL = "A cancel by key reaches every earlier job of the key";

	private static final String ONLY_ITS_KEY = "A cancel by key changes no other job";

	private static final String NOT_ENDED = "findUnfinished returns no cancelled job";

	@Override
	public void configure(WorkhorseBuilder node, Round round) {
		node.workOn(NAME, Round.SLOTS).handler(Handlers.handler(round, NAME, (work, job) -> Time.spend(30)));
	}

	@Override
	public List<Move> moves() {
		return List.of(new Move(CANCEL, 2, this::planAndCancel));
	}

	private void planAndCancel(Caller caller) {
		for (int i = 0; i < 2; i++) {
			Work work = caller.round.work(caller.random, 30);
			InvokeOptions options = KEY.retryPolicy(RetryPolicy.fixed(Duration.ofMillis(20)));
			caller.call(NAME, work, (node) -> node.conductor().invoke(NAME, work, options));
			Time.spend(caller.random.nextInt(30));
		}
		caller.call(CANCEL, "", (node) -> node.conductor().cancel(NAME, KEY, Caller.AUDIT));
		caller.call(FIND, "", (node) -> node.conductor().findUnfinished(NAME, KEY).orElse(null));
	}

	@Override
	public void check(History history, Verdict verdict) {
		List<Call> plans = history.calls(NAME);
		Set<Object> planned = plans.stream().map((plan) -> plan.result).collect(Collectors.toSet());
		for (Call cancel : history.calls(CANCEL)) {
			history.changedBy(cancel, Kind.values())
				.forEach((job) -> verdict.require(planned.contains(history.origin(job)), ONLY_ITS_KEY, cancel, job));
			plans.stream().filter((plan) -> plan.end < cancel.start).forEach((plan) -> {
				UUID job = (UUID) plan.result;
				long stopped = history.next(job, 0, (change) -> change.isEnd() || change.is(Kind.ASKED_TO_STOP));
				verdict.require(stopped <= cancel.end, REACHES_ALL, cancel, job);
			});
		}
		for (Call find : history.calls(FIND)) {
			if (find.result instanceof UUID job) {
				verdict.require(history.changes(job)
					.stream()
					.noneMatch((end) -> end.isRemoval() && end.visibleAt() < find.start), NOT_ENDED, find, job);
			}
		}
	}

	@Override
	public List<String> expected() {
		return List.of(REACHES_ALL, ONLY_ITS_KEY);
	}

}
