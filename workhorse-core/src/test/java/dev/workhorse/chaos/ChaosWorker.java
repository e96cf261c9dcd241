package dev.workhorse.chaos;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.RetryPolicy;
import dev.workhorse.internal.liveness.LostSessions;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Polling;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A node in a JVM of its own. It stops in good order when it is asked to end.
 */
public final class ChaosWorker {

	static final Duration SESSION_CHECK_INTERVAL = Duration.ofMillis(250);

	private static final Duration GRACE = Duration.ofSeconds(10);

	private ChaosWorker() {
	}

	static ChildJvm start(String jdbcUrl, String name, Nature nature, Pools pools) {
		return launch(jdbcUrl, name, nature.name(), pools.name());
	}

	/**
	 * Start a JVM that also has a node for {@link FullPoolTraffic}.
	 * @param purchases the directory of that traffic
	 */
	static ChildJvm start(String jdbcUrl, String name, Nature nature, Pools pools, Path purchases) {
		return launch(jdbcUrl, name, nature.name(), pools.name(), purchases.toString());
	}

	private static ChildJvm launch(String... args) {
		return ChildJvm.of(ChaosWorker.class)
			.jvmArgs("-Xmx128m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
			.args(args)
			.start();
	}

	/**
	 * Takes a JDBC URL, the name of the node, the {@link Nature} of its handlers, its
	 * {@link Pools}, and optionally the directory of {@link FullPoolTraffic}.
	 */
	@SuppressWarnings("resource") // closed by the shutdown hook
	public static void main(String[] args) {
		Nature nature = Nature.valueOf(args[2]);
		Pools pools = Pools.valueOf(args[3]);
		HikariDataSource application = pools.application(args[0], nature);
		HikariDataSource worker = pools.worker(application, nature);
		AtomicReference<Workhorse> self = new AtomicReference<>();
		Node node = new Node(args[1], nature, new Effects(Pools.pool(args[0], nature, 8)),
				new JdbcTemplate(application), () -> Objects.requireNonNull(self.get()));
		WorkhorseBuilder builder = configure(Workhorse.builder(application)).workerDataSource(worker)
			.name(node.name())
			.lease(nature.lease())
			.pollInterval(Duration.ofMillis(100))
			.workOn("default", 8)
			.listener(listener());
		for (Traffic traffic : Traffic.all()) {
			traffic.configure(builder);
			traffic.handlers(node).forEach(builder::handler);
		}
		self.set(builder.build());
		Runtime.getRuntime().addShutdownHook(new Thread(() -> {
			self.get().stop(GRACE);
			worker.close();
			application.close();
			System.out.println("stopped");
		}));
		Polling.await("started").until(() -> isStarted(self.get()));
		checkSessionsOften(self.get());
		Polling.await("working").until(() -> Internals.of(self.get()).workerStatus().working());
		System.out.println("working");
		if (args.length > 4) {
			startOnSmallPool(args[0], node, new FullPoolTraffic(Path.of(args[4])));
		}
	}

	/**
	 * Start a second node, so that a full pool holds up no other traffic. It ends when
	 * its JVM is killed.
	 */
	private static void startOnSmallPool(String jdbcUrl, Node first, FullPoolTraffic traffic) {
		HikariDataSource pool = Pools.pool(jdbcUrl, first.nature(), FullPoolTraffic.CONNECTIONS);
		Node node = new Node(first.name() + "-small", first.nature(), first.effects(), new JdbcTemplate(pool),
				first.workhorse());
		WorkhorseBuilder builder = configure(Workhorse.builder(pool)).workerDataSource(pool)
			.name(node.name())
			.pollInterval(Duration.ofMillis(250))
			.listener(listener());
		traffic.configure(builder);
		traffic.handlers(node).forEach(builder::handler);
		Workhorse second = builder.build();
		Polling.await("started").until(() -> isStarted(second));
	}

	private static void checkSessionsOften(Workhorse node) {
		LostSessions sessions = Loops.of(node).loop(LostSessions.class);
		sessions.adjustWaits((wait) -> SESSION_CHECK_INTERVAL);
		sessions.wake();
	}

	/**
	 * Start as often as it takes: the database may be away.
	 */
	private static boolean isStarted(Workhorse node) {
		try {
			node.start();
		}
		catch (RuntimeException ex) {
			if (!Outages.explain(ex)) {
				throw ex;
			}
		}
		return Internals.of(node).isRunning();
	}

	/**
	 * What callers and nodes have in common.
	 */
	static WorkhorseBuilder configure(WorkhorseBuilder builder) {
		return builder.maxAttempts(100).retryPolicy(RetryPolicy.fixed(Duration.ofMillis(100)));
	}

	private static WorkhorseListener listener() {
		return new WorkhorseListener() {

			@Override
			public void onLeaseLost(UUID jobId, String queue, String type) {
				System.out.println("lost " + jobId);
			}

		};
	}

}
