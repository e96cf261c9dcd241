package dev.workhorse.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

import javax.sql.DataSource;

import dev.workhorse.CoreDatabase;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import org.assertj.core.api.SoftAssertions;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Threads that ask for work of all kinds.
 */
final class Callers {

	/** All callers do the same for a while, so that they meet. */
	private static final int CALLS_IN_A_ROW = 24;

	private static final Duration SLOW_PAUSE = Duration.ofSeconds(1);

	private final AtomicInteger calls = new AtomicInteger();

	private final List<Traffic> traffic;

	private final Duration pause;

	private final Requests requests = new Requests();

	private final List<Thread> threads = new ArrayList<>();

	private final List<Workhorse> applications = new ArrayList<>();

	private volatile boolean running = true;

	private volatile boolean slow;

	Callers(List<Traffic> traffic, Duration pause) {
		this.traffic = traffic;
		this.pause = pause;
	}

	void start(DataSource dataSource, int count, long seed) {
		Workhorse workhorse = newApplication(dataSource);
		for (int i = 0; i < count; i++) {
			startThread(workhorse, dataSource, seed, this::call);
		}
	}

	/**
	 * Start a thread that calls only one kind of traffic. The other threads call each
	 * kind in short bursts.
	 */
	void startSteady(Class<? extends Traffic> kind, Duration interval, DataSource dataSource, long seed) {
		Traffic only = this.traffic.stream().filter(kind::isInstance).findFirst().orElseThrow();
		startThread(newApplication(dataSource), dataSource, seed, (caller) -> {
			while (this.running) {
				only.call(caller);
				LockSupport.parkNanos(interval.toNanos());
			}
		});
	}

	private Workhorse newApplication(DataSource dataSource) {
		Workhorse workhorse = ChaosWorker.configure(Workhorse.builder(dataSource))
			.codec(CoreDatabase.CODEC)
			.keyWait(Duration.ofMinutes(1))
			.build();
		this.applications.add(workhorse);
		return workhorse;
	}

	private void startThread(Workhorse workhorse, DataSource dataSource, long seed, Consumer<Caller> calls) {
		Caller caller = new Caller(workhorse, dataSource, this.requests, new Random(seed + this.threads.size()));
		Thread thread = new Thread(() -> calls.accept(caller), "caller-" + this.threads.size());
		thread.setDaemon(true);
		thread.start();
		this.threads.add(thread);
	}

	private void call(Caller caller) {
		while (this.running) {
			int turn = this.calls.getAndIncrement() / CALLS_IN_A_ROW;
			this.traffic.get(turn % this.traffic.size()).call(caller);
			LockSupport.parkNanos(((this.slow) ? SLOW_PAUSE : this.pause).toNanos());
		}
	}

	/**
	 * Call only once a second on each thread, while the test waits for something else.
	 * Steady traffic keeps its pace.
	 */
	void slowDownDuring(Runnable work) {
		this.slow = true;
		try {
			work.run();
		}
		finally {
			this.slow = false;
			this.threads.forEach(LockSupport::unpark);
		}
	}

	/**
	 * Wait until each kind of traffic has had a whole turn. A count of requests does not
	 * show that, because one call can make many.
	 */
	void awaitEachKind() {
		awaitTurns(this.traffic.size());
	}

	/**
	 * Wait for the end of the current turn, and of some more.
	 */
	void awaitTurns(int turns) {
		int last = turn() + turns;
		Polling.await("turns of traffic").until(this::turn, (turn) -> turn > last);
	}

	private int turn() {
		return this.calls.get() / CALLS_IN_A_ROW;
	}

	void stop() throws InterruptedException {
		this.running = false;
		for (Thread thread : this.threads) {
			thread.join(Duration.ofMinutes(2).toMillis());
			assertThat(thread.isAlive()).as("alive: " + thread).isFalse();
		}
		this.traffic.forEach((each) -> each.stop(this.applications.get(0)));
	}

	Requests requests() {
		return this.requests;
	}

	Map<String, Integer> situations(JdbcTemplate jdbc) {
		Map<String, Integer> situations = new TreeMap<>();
		this.traffic.forEach((each) -> situations.putAll(each.situations(jdbc, this.requests)));
		return situations;
	}

	/**
	 * Wait for the situations without which the checks would prove nothing.
	 */
	void awaitEachSituation(JdbcTemplate jdbc) {
		Polling.await("each situation")
			.pollInterval(Evidence.POLL_INTERVAL)
			.ignoreExceptionsMatching(Outages::explain)
			.until(() -> missingSituations(jdbc), List::isEmpty);
	}

	private List<String> missingSituations(JdbcTemplate jdbc) {
		return situations(jdbc).entrySet()
			.stream()
			.filter((each) -> each.getValue() == 0)
			.map(Map.Entry::getKey)
			.toList();
	}

	/**
	 * Every kind of traffic says whether its promises were kept.
	 * @param direct connections that nothing disturbs
	 */
	void check(DataSource direct) {
		Evidence evidence = new Evidence(direct);
		evidence.checkRuns();
		this.traffic.forEach((each) -> each.check(evidence));
		SoftAssertions.assertSoftly((softly) -> {
			softly.assertThat(evidence.violations()).as("broken promises").isEmpty();
			softly.assertThat(this.requests.unexpected()).as("exceptions that no fault explains").isEmpty();
		});
	}

}
