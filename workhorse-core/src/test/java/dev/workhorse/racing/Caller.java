package dev.workhorse.racing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;

import dev.workhorse.EnqueueRequest;
import dev.workhorse.EnqueueResult;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.conductor.InvokeRequest;
import dev.workhorse.conductor.InvokeResult;
import dev.workhorse.operations.Audit;
import dev.workhorse.runtime.Workhorse;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A thread of the application. It draws from its own seed, and records its calls. A
 * transaction holds one call, because the manual allows deadlocks among several.
 */
final class Caller {

	static final String THREAD = "caller-";

	static final Audit AUDIT = new Audit("ada", "Racing");

	static final List<String> TAGS = List.of("red", "green", "blue");

	final Random random;

	final Round round;

	private boolean racing = true;

	private Duration staysOpen = Duration.ZERO;

	Caller(Round round, long seed) {
		this.round = round;
		this.random = new Random(seed);
	}

	/** From now on, make calls without a transaction. */
	Caller afterTheRace() {
		this.racing = false;
		return this;
	}

	/** Return a caller for this thread whose draws leave those of this one alone. */
	Caller fork() {
		return new Caller(this.round, this.random.nextLong());
	}

	/** Return a caller whose calls have no transaction. */
	Caller withoutTransaction() {
		return fork().afterTheRace();
	}

	/** Return a caller whose calls have a transaction, which stays open for this long. */
	Caller stayingOpen(Duration time) {
		Caller caller = fork();
		caller.staysOpen = time;
		return caller;
	}

	boolean oneIn(int times) {
		return this.random.nextInt(times) == 0;
	}

	<T> T pick(List<T> choices) {
		return choices.get(this.random.nextInt(choices.size()));
	}

	Workhorse node() {
		return pick(this.round.nodes());
	}

	String queue() {
		return (oneIn(2)) ? this.round.favouredQueue : pick(Round.QUEUES);
	}

	/** Either one, or enough to fill several slices. */
	int size() {
		return (oneIn(2)) ? 1 : 2 + this.random.nextInt(3 * Round.SLICE);
	}

	/** Draw requests without keys that share a type, a queue, a tag and their luck. */
	List<Request> requests(int count) {
		String type = (oneIn(2)) ? this.round.favouredType : pick(Handlers.TYPES);
		String queue = queue();
		String tag = pick(TAGS);
		int failingPercent = pick(List.of(0, 0, 30, 100));
		List<Request> requests = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			Request request = new Request(this.round.work(this.random, failingPercent), type, queue, tag);
			request.concurrencyKey = (queue.equals(Round.FREE)) ? null : "account-" + this.random.nextInt(4);
			requests.add(request);
		}
		return requests;
	}

	/** Draw the job of a recent request. */
	Optional<UUID> recentJob(Predicate<Request> condition) {
		return recentRequest(condition).map((request) -> request.job);
	}

	Optional<Request> recentRequest(Predicate<Request> condition) {
		List<Request> requests = this.round.history.requests()
			.stream()
			.filter(Request::stored)
			.filter(condition)
			.toList();
		int back = this.random.nextInt(30);
		return (requests.isEmpty()) ? Optional.empty()
				: Optional.of(requests.get(requests.size() - 1 - back % requests.size()));
	}

	void enqueue(String name, List<Request> requests, Function<Request, EnqueueRequest> form) {
		List<EnqueueRequest> all = requests.stream().map(form).toList();
		EnqueueRequest first = all.get(0);
		send(name, requests, (node) -> {
			List<EnqueueResult> results = (all.size() > 1) ? node.queue().enqueueAll(all)
					: List.of(node.queue().enqueueWithResult(first.type(), first.payload(), first.options()));
			return results.stream().map((result) -> new Answer(result.jobId(), result.outcome())).toList();
		});
	}

	void invoke(String name, List<Request> requests, Function<Request, InvokeOptions> options) {
		List<InvokeRequest> all = requests.stream()
			.map((request) -> new InvokeRequest(request.type, request.work, options.apply(request)))
			.toList();
		InvokeRequest first = all.get(0);
		send(name, requests, (node) -> {
			List<InvokeResult> results = (all.size() > 1) ? node.conductor().invokeAll(all)
					: List.of(node.conductor().invokeWithResult(first.task(), first.payload(), first.options()));
			return results.stream().map((result) -> new Answer(result.jobId(), result.outcome())).toList();
		});
	}

	private void send(String name, List<Request> requests, Function<Workhorse, List<Answer>> action) {
		Call call = call(name, requests.size() + " requests", action);
		if (call.committed && call.result instanceof List<?> answers) {
			for (int i = 0; i < requests.size(); i++) {
				Answer answer = (Answer) answers.get(i);
				requests.get(i).index = i;
				this.round.history.add(requests.get(i), call, answer.job(), answer.outcome());
			}
		}
	}

	/** Make a call, half of the time in a transaction of any isolation level. */
	Call call(String name, Object arguments, Function<Workhorse, ?> action) {
		Workhorse node = node();
		Call call = new Call(name, arguments);
		this.round.history.add(call);
		try {
			if (this.racing && (!this.staysOpen.isZero() || oneIn(2))) {
				inTransaction(call, () -> call.result = action.apply(node));
			}
			else {
				call.result = action.apply(node);
			}
			call.committed = !call.rolledBack;
		}
		catch (RuntimeException ex) {
			call.failure = ex;
		}
		call.end = Time.now();
		return call;
	}

	private void inTransaction(Call call, Runnable action) {
		Isolation isolation = pick(Transactions.LEVELS);
		int millisBefore = pick(List.of(0, 0, 5, 40));
		int millisAfter = pick(List.of(0, 0, 5, 40)) + (int) this.staysOpen.toMillis();
		boolean commit = !oneIn(8);
		call.transaction = isolation.name();
		call.rolledBack = true;
		TransactionTemplate transaction = new TransactionTemplate(this.round.transactionManager);
		transaction.setIsolationLevel(isolation.value());
		transaction.executeWithoutResult((status) -> {
			// takes the snapshot, which then grows old
			this.round.application.execute("select 1");
			Time.spend(millisBefore);
			action.run();
			Time.spend(millisAfter);
			if (!commit) {
				status.setRollbackOnly();
			}
		});
		call.rolledBack = !commit;
	}

	private record Answer(@Nullable UUID job, Enum<?> outcome) {

		@Override
		public String toString() {
			return this.outcome.name();
		}

	}

}
