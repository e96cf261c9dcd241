package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.JobOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.observation.WorkhorseListener.AttemptEnded;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Workhorse as the starter sets it up.
 */
final class WorkhorseContender implements Contender {

	static final String TYPE = "benchmark";

	static final int BATCH = 1_000;

	static final String SETTINGS = "the starter's defaults, " + WORKERS + " handlers, 5 worker connections";

	private final BenchmarkDatabase database;

	private final HikariDataSource acceptingPool;

	/** Accepts, as a node without a worker does. */
	private final Workhorse accepting;

	private final List<HikariDataSource> pools = new ArrayList<>();

	private final UnaryOperator<WorkhorseBuilder> settings;

	private @Nullable Workhorse node;

	WorkhorseContender(BenchmarkDatabase database) {
		this(database, (builder) -> builder);
	}

	private WorkhorseContender(BenchmarkDatabase database, UnaryOperator<WorkhorseBuilder> settings) {
		this.database = database;
		this.settings = settings;
		this.acceptingPool = database.pool(WORKERS);
		this.accepting = Workhorse.builder(this.acceptingPool)
			.workerEnabled(false)
			.maintenanceInterval(Duration.ofDays(1))
			.build();
		this.accepting.start();
	}

	/**
	 * Work until as many jobs have ended.
	 * @return how many that is a second
	 */
	static double rate(BenchmarkDatabase database, int jobs) throws InterruptedException {
		return rate(database, jobs, (number) -> {
		}, (builder) -> builder);
	}

	/**
	 * Work with other settings until as many jobs have ended.
	 * @return how many that is a second
	 */
	static double rate(BenchmarkDatabase database, int jobs, LongConsumer handler,
			UnaryOperator<WorkhorseBuilder> settings) throws InterruptedException {
		CountDownLatch done = new CountDownLatch(jobs);
		try (Contender workhorse = new WorkhorseContender(database, settings)) {
			workhorse.start(handler, (ended) -> done.countDown());
			long start = System.nanoTime();
			long left = done.getCount();
			done.await();
			return left / ((System.nanoTime() - start) / 1e9);
		}
	}

	@Override
	public String name() {
		return "Workhorse";
	}

	@Override
	public String settings() {
		return SETTINGS;
	}

	@Override
	public void enqueueAll(List<Payload> payloads) {
		enqueueAll(this.accepting, payloads);
	}

	static void enqueueAll(Workhorse node, List<Payload> payloads) {
		for (int first = 0; first < payloads.size(); first += BATCH) {
			List<EnqueueRequest> requests = new ArrayList<>(BATCH);
			for (Payload payload : payloads.subList(first, Math.min(payloads.size(), first + BATCH))) {
				requests.add(new EnqueueRequest(TYPE, payload));
			}
			node.queue().enqueueAll(requests);
		}
	}

	@Override
	public void start(LongConsumer handler, LongConsumer ended) {
		HikariDataSource pool = this.database.pool(WORKERS);
		HikariDataSource workerPool = this.database.workerPool();
		this.pools.addAll(List.of(pool, workerPool));
		Workhorse started = this.settings
			.apply(Workhorse.builder(pool).workerDataSource(workerPool).workOn(JobOptions.DEFAULT_QUEUE, WORKERS))
			.maintenanceInterval(Duration.ofDays(1))
			.listener(new WorkhorseListener() {
				@Override
				public void onAttemptEnd(AttemptEnded end) {
					ended.accept(1);
				}
			})
			.handler(HandlerDefinition.of(TYPE, Payload.class, (payload, context) -> {
				handler.accept(payload.number());
				return null;
			}))
			.build();
		started.start();
		this.node = started;
	}

	@Override
	public void stop() {
		if (this.node != null) {
			this.node.stop(Duration.ofSeconds(10));
			this.node = null;
		}
		this.pools.forEach(HikariDataSource::close);
		this.pools.clear();
	}

	@Override
	public void close() {
		stop();
		this.accepting.stop(Duration.ofSeconds(1));
		this.acceptingPool.close();
	}

	@Override
	public void truncate() {
		this.database.truncate();
	}

}
