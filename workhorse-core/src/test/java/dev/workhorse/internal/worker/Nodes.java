package dev.workhorse.internal.worker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import javax.sql.DataSource;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.worker.lease.Heartbeat;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Polling;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The nodes of one test, all in this JVM. Their leases outlast any stall of the machine,
 * so a test that needs one to expire moves the clocks.
 */
public final class Nodes implements AutoCloseable {

	/** A lease that is short enough to wait for its end. */
	public static final Duration LEASE = Duration.ofSeconds(2);

	/** The lease of a node, unless the test sets another. */
	public static final Duration LONG_LEASE = Duration.ofSeconds(270);

	private final CoreDatabase database;

	private final List<Workhorse> running = new ArrayList<>();

	private final List<Loops> workers = new CopyOnWriteArrayList<>();

	public Nodes(CoreDatabase database) {
		this.database = database;
	}

	/**
	 * Start a node that polls every 50 ms, and sends heartbeats as often as with a short
	 * lease.
	 */
	public Workhorse start(UnaryOperator<WorkhorseBuilder> customizer) {
		return start(this.database.dataSource(), customizer);
	}

	public Workhorse start(DataSource dataSource, UnaryOperator<WorkhorseBuilder> customizer) {
		WorkhorseBuilder builder = Workhorse.builder(dataSource)
			.codec(CoreDatabase.CODEC)
			.lease(LONG_LEASE)
			.pollInterval(Duration.ofMillis(50));
		Workhorse node = customizer.apply(builder).build();
		node.start();
		this.running.add(node);
		if (!Internals.of(node).hasStores() && Internals.of(node).workerStatus().working()) {
			Loops loops = Loops.of(node);
			this.workers.add(loops);
			beatOften(loops.loop(Heartbeat.class));
		}
		return node;
	}

	private static void beatOften(Heartbeat heartbeat) {
		if (heartbeat.interval().equals(LONG_LEASE.dividedBy(3))) {
			heartbeat.adjustWaits((wait) -> LEASE.dividedBy(3));
			heartbeat.wake(LEASE.dividedBy(3));
		}
	}

	/**
	 * Let each worker poll and then claim, so that a job that could start has been
	 * claimed.
	 */
	public void pollAndClaim() {
		workers().forEach(Loops::poll);
		workers().forEach(Loops::dispatch);
	}

	/**
	 * Stop the workers' clock until the end of the test. Handlers then take no time, jobs
	 * that are claimed ahead never go stale, and workers poll only on request.
	 */
	public void freezeClock() {
		NodeClock.freeze();
	}

	/**
	 * Move the workers' clock, but not that of the database.
	 */
	public void advance(Duration time) {
		Loops.advance(time, workers());
	}

	/**
	 * Let time pass in the database and on the workers, which stay healthy.
	 */
	public void pass(Duration time) {
		Loops.pass(time, this.database.clock(), workers());
	}

	private List<Loops> workers() {
		return this.workers.stream().filter((loops) -> loops.loop(Heartbeat.class).isRunning()).toList();
	}

	/**
	 * Run the due jobs of a manual node.
	 * @return how many ran
	 */
	public static long runDue(Workhorse node) {
		long runs = Stream.generate(node::runNext).takeWhile(Optional::isPresent).limit(1_000).count();
		assertThat(runs).isLessThan(1_000);
		return runs;
	}

	public JobDetails job(UUID id) {
		return this.database.jobs().find(id).orElseThrow();
	}

	public JobDetails await(UUID id, JobState state) {
		Polling.await(state + " of job " + id).until(() -> job(id), (job) -> job.state() == state);
		// the job and its errors are read one after the other
		return job(id);
	}

	/**
	 * A handler that takes its payload as the declared type.
	 */
	public static <P> HandlerDefinition handling(String type, Class<P> payloadType, TypedHandler<P> handler) {
		return HandlerDefinition.of(type, payloadType, handler::handle);
	}

	@Override
	public void close() {
		NodeClock.thaw();
		this.running.forEach((node) -> node.stop(Duration.ZERO));
		this.running.clear();
	}

	/**
	 * A handler that takes its payload as the declared type.
	 */
	@FunctionalInterface
	public interface TypedHandler<P> {

		Object handle(P payload, JobContext job) throws Exception;

	}

}
