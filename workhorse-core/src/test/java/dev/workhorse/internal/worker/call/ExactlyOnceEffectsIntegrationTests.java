package dev.workhorse.internal.worker.call;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.conductor.InvokeOutcome;
import dev.workhorse.conductor.InvokeRequest;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestSeed;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Many executions, each of which writes one row, on nodes that are killed and paused all
 * the time, while some that run are superseded. The table has no constraint: nothing but
 * the transaction keeps a row from being there twice, or not at all.
 */
@Tag(Kind.PROCESS)
class ExactlyOnceEffectsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private static final int JOBS = Integer.getInteger("workhorse.test.exactly-once.jobs", TestSize.of(500, 2_000));

	private static final int BLOWS = TestSize.of(5, 20);

	private static final int BLOWS_PER_PAUSE = TestSize.of(5, 8);

	private static final int MOST_SUPERSEDED = JOBS / 10;

	private static final Duration LEASE = Duration.ofSeconds(1);

	private final List<ChildJvm> children = new ArrayList<>();

	@AfterEach
	void endChildren() {
		this.children.forEach(ChildJvm::close);
	}

	@Test
	void everyJobTakesEffectOnceWhateverHappensToItsNodes() {
		Random random = new Random(TestSeed.or(1));
		database.jdbc().execute("create table effect (job_id uuid not null, backend int not null)");
		Conductor conductor = database.conductor();
		conductor
			.invokeAll(IntStream.range(0, JOBS / 2).mapToObj(ExactlyOnceEffectsIntegrationTests::execution).toList());
		conductor.invokeAll(
				IntStream.range(JOBS / 2, JOBS).mapToObj(ExactlyOnceEffectsIntegrationTests::execution).toList());
		CompletableFuture<Integer> superseding = CompletableFuture.supplyAsync(() -> supersede(conductor));
		this.children.add(start());
		this.children.add(start());
		int pausingBlow = random.nextInt(BLOWS_PER_PAUSE);
		int cutOff = 0;
		for (int blow = 1; blow <= BLOWS; blow++) {
			long reached = (long) JOBS * blow / (BLOWS + 1) + random.nextInt(JOBS / BLOWS / 2);
			Polling.await(reached + " executions")
				.until(() -> database.count("job_outcome where state = 'succeeded'") >= reached);
			int victim = Polling.await("a node at work")
				.until(() -> nodeAtWork(random), (found) -> found >= 0 || database.count("job_run") == 0);
			if (victim >= 0) {
				cutOff++;
				strike(victim, blow % BLOWS_PER_PAUSE == pausingBlow);
			}
		}
		Polling.await("all executions").until(() -> database.count("job_run") == 0);
		int superseded = superseding.join();
		assertThat(superseded).as("superseded executions").isGreaterThan(MOST_SUPERSEDED / 4);
		assertThat(database.count("job_outcome where state = 'superseded'")).isEqualTo(superseded);
		assertThat(database.count("job_outcome")).isEqualTo(JOBS + superseded);
		assertThat(database.count("job_outcome where state = 'succeeded'")).isEqualTo(JOBS);
		assertThat(count("select count(distinct job_id) from effect")).as("executions that took effect")
			.isEqualTo(JOBS);
		assertThat(count("select count(*) from effect")).as("effects").isEqualTo(JOBS);
		assertThat(count(
				"select count(*) from effect join workhorse.job_outcome using (job_id) where state = 'succeeded'"))
			.as("effects of executions that were not superseded")
			.isEqualTo(JOBS);
		assertThat(cutOff).as("nodes that had attempts in hand when they were hit").isGreaterThan(BLOWS / 2);
		assertThat(database.count("job_event where kind = 'lease-expired'")).as("attempts that were taken over")
			.isPositive();
	}

	private static InvokeRequest execution(int number) {
		return new InvokeRequest("effect", number, InvokeOptions.dedupeKey("effect-" + number));
	}

	/**
	 * Invokes the running executions again, until enough are superseded or all are done.
	 */
	private static int supersede(Conductor conductor) {
		int superseded = 0;
		while (superseded < MOST_SUPERSEDED && database.count("job_run") > 0) {
			Polling.await("a running execution, or the end")
				.until(() -> database.count("job_run where state = 'running'") > 0 || database.count("job_run") == 0);
			List<InvokeRequest> running = database.jdbc().queryForList("""
					select cast(payload as int)
					from workhorse.job_run
					join workhorse.job on job.id = job_run.job_id
					where job_run.state = 'running'
					limit 2""", Integer.class).stream().map(ExactlyOnceEffectsIntegrationTests::execution).toList();
			superseded += (int) conductor.invokeAll(running)
				.stream()
				.filter((result) -> result.outcome() == InvokeOutcome.SUPERSEDED)
				.count();
		}
		return superseded;
	}

	/**
	 * Find a worker process that is running attempts, or return -1. Each node is named
	 * after its process id.
	 */
	private int nodeAtWork(Random random) {
		int first = random.nextInt(this.children.size());
		for (int i = 0; i < this.children.size(); i++) {
			int index = (first + i) % this.children.size();
			if (hasAttempts(this.children.get(index))) {
				return index;
			}
		}
		return -1;
	}

	private static boolean hasAttempts(ChildJvm child) {
		return database.count("job_run join workhorse.worker on worker.id = job_run.worker where worker.name = '%d'"
			.formatted(child.pid())) > 0;
	}

	private void strike(int victim, boolean pause) {
		ChildJvm child = this.children.get(victim);
		if (!pause) {
			child.close();
			this.children.set(victim, start());
			return;
		}
		// comes back as a zombie, after the others have taken over its jobs
		child.pause();
		Polling.await("the takeover").until(() -> !hasAttempts(child));
		child.resume();
	}

	private static ChildJvm start() {
		return ChildJvm.of(EffectsWorker.class)
			.jvmArgs("-Xmx256m", "-XX:TieredStopAtLevel=1")
			.args(database.database().jdbcUrl(), Long.toString(LEASE.toMillis()))
			.start();
	}

	private static long count(String query) {
		Long count = database.jdbc().queryForObject(query, Long.class);
		return (count != null) ? count : -1;
	}

}
