package dev.workhorse.racing;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.racing.Allowances.Limit;
import dev.workhorse.racing.Allowances.Setting;
import dev.workhorse.racing.Allowances.Start;
import dev.workhorse.runtime.SchemaMode;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Limits of single keys, in a queue without limits and in one with a limit per key.
 * <p>
 * A claim that began before a queue's first limit locks no key, so a later claim may not
 * yet see its jobs. In most rounds, a key without jobs therefore has a limit before the
 * nodes start. The other rounds do not check the concurrency in the queue without limits.
 */
final class OwnLimits implements Feature {

	static final String PLAIN = "plans";

	static final String LIMITED = "plans-limited";

	static final List<String> QUEUES = List.of(PLAIN, LIMITED);

	private static final int PER_KEY = 2;

	private static final int RUN_MILLIS = 25;

	private static final List<String> KEYS = List.of("acme", "acme", "acme", "initech");

	private static final String ENQUEUE = "enqueue for a key with limits";

	private static final String SET = "set the limits of a key";

	private static final String OVERRIDE = "override the limits of a key";

	private static final String CONCURRENCY = "No more handlers of a key run than its own limit";

	private static final String RATE = "No more jobs of a key start than its own rate";

	private static final String FULL = "a key at a concurrency of its own";

	private static final String USED_UP = "a key at a rate of its own";

	private final Allowances allowances = new Allowances();

	private Round round;

	/** The limits of the key without jobs. */
	private Limit first;

	/** Draw requests of one key, whose runs take long enough to overlap. */
	static List<Request> requests(Caller caller, String queue) {
		String key = caller.pick(KEYS);
		return caller.requests(caller.size()).stream().map((drawn) -> {
			Work work = drawn.work;
			Request request = new Request(new Work(work.number(), RUN_MILLIS, work.failures(), work.permanent()),
					drawn.type, queue, drawn.tag);
			request.concurrencyKey = key;
			return request;
		}).toList();
	}

	@Override
	public void configure(WorkhorseBuilder node, Round round) {
		node.workOn(PLAIN, Round.SLOTS).workOn(LIMITED, Round.SLOTS).limitPerKey(LIMITED, PER_KEY);
		this.round = round;
		this.first = List.of(Limit.NONE, new Limit(1, Limit.ANY), new Limit(1, 1), new Limit(1, 1))
			.get(Handlers.TYPES.indexOf(round.favouredType));
		Workhorse operator = Workhorse.builder(round.application.getDataSource()).schemaMode(SchemaMode.NONE).build();
		QUEUES
			.forEach((queue) -> new Setting(queue, "idle", false, this.first, null).store(operator.jobs().keyLimits()));
	}

	@Override
	public List<Move> moves() {
		return List.of(
				new Move(ENQUEUE, 1,
						(caller) -> caller.enqueue(ENQUEUE, requests(caller, caller.pick(QUEUES)), Request::toEnqueue)),
				new Move(SET, 2, (caller) -> change(caller, false)),
				new Move(OVERRIDE, 1, (caller) -> change(caller, true)));
	}

	private void change(Caller caller, boolean override) {
		Limit limit = new Limit(caller.pick(List.of(1, 1, 3, Limit.ANY)),
				caller.pick(List.of(2, 4, Limit.ANY, Limit.ANY)));
		Instant until = (override && caller.oneIn(2))
				? Instant.now().plusMillis(100 + caller.random.nextInt(400)).truncatedTo(ChronoUnit.MILLIS) : null;
		Setting setting = new Setting(caller.pick(QUEUES), caller.pick(KEYS), override, limit, until);
		Call call = caller.call((override) ? OVERRIDE : SET, setting, (node) -> store(node, setting));
		if (call.committed && call.result != null) {
			this.allowances.add(setting, call.start, call.end);
		}
	}

	private static @Nullable Boolean store(Workhorse node, Setting setting) {
		try {
			return setting.store(node.jobs().keyLimits()).isChanged();
		}
		catch (InvalidRequestException ex) {
			// A call that was held up may find that its time has passed.
			assertThat(setting.until()).isBeforeOrEqualTo(Instant.now());
			return null;
		}
	}

	@Override
	public void check(History history, Verdict verdict) {
		List<Start> starts = this.allowances.judge(Placement.load(this.round.database, history), history.runs(),
				Map.of(PLAIN, Limit.NONE, LIMITED, new Limit(PER_KEY, Limit.ANY)));
		for (Start start : starts) {
			Limit limit = start.limit();
			if (start.claim().queue().equals(LIMITED) || !this.first.equals(Limit.NONE)) {
				verdict.require(start.running().size() <= limit.concurrency(), CONCURRENCY, start,
						start.running().toArray(UUID[]::new));
				if (start.running().size() == limit.concurrency() && limit.concurrency() != PER_KEY) {
					verdict.saw(FULL);
				}
			}
			verdict.require(start.recent().size() <= limit.starts(), RATE, start, start.recent().toArray(UUID[]::new));
			if (start.recent().size() == limit.starts()) {
				verdict.saw(USED_UP);
			}
		}
	}

	@Override
	public List<String> expected() {
		return List.of(FULL, USED_UP);
	}

}
