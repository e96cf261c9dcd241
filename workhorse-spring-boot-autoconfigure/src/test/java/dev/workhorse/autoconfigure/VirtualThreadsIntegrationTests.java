package dev.workhorse.autoconfigure;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.internal.loop.HandlerInterrupts;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.task.VirtualThreadTaskExecutor;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

class VirtualThreadsIntegrationTests {

	private static final int THREADS = 32;

	private static final int SLOTS = 3_000;

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	@Test
	void handlersRunOnPlatformThreadsUnlessAskedOtherwise() {
		assertThat(classOfTheThread(false)).isEqualTo("\"Thread\"");
	}

	@Test
	@EnabledForJreRange(min = JRE.JAVA_21)
	void handlersRunOnVirtualThreadsWhereTheApplicationUsesThem() {
		assertThat(classOfTheThread(true)).isEqualTo("\"VirtualThread\"");
	}

	@Test
	@EnabledForJreRange(min = JRE.JAVA_21)
	@Tag(Kind.EXHAUSTIVE)
	void computingHandlersOnPlatformThreadsLeaveVirtualThreadsToTheProbes() {
		int carriers = Runtime.getRuntime().availableProcessors();
		application(true)
			.withPropertyValues("workhorse.worker.virtual-threads=false",
					"workhorse.worker.queues.default.concurrency=" + carriers)
			.run((context) -> {
				Handler handler = context.getBean(Handler.class);
				try {
					context.getBean(Queue.class)
						.enqueueAll(Collections.nCopies(carriers,
								new EnqueueRequest("compute", null, EnqueueOptions.defaults())));
					Polling.await("a handler for each carrier").until(() -> handler.computing.get() == carriers);
					Future<String> probe = new VirtualThreadTaskExecutor().submit(() -> "UP");
					Polling.await("the answer to the probe").until(probe::isDone);
				}
				finally {
					handler.computed = true;
				}
			});
	}

	@Test
	void propertyGivesHandlersVirtualThreadsIfJavaHasThem() {
		boolean available = Runtime.version().feature() >= 21;
		application(false).withPropertyValues("workhorse.worker.virtual-threads=true").run((context) -> {
			UUID id = context.getBean(Queue.class).enqueue("thread", null);
			assertThat(TestJobStore.awaitFinished(context, id).result())
				.isEqualTo((available) ? "\"VirtualThread\"" : "\"Thread\"");
		});
	}

	@Test
	@EnabledForJreRange(min = JRE.JAVA_21)
	@Tag(Kind.EXHAUSTIVE)
	void timeoutEndsAReadFromASocket() {
		application(true).run((context) -> {
			context.getBean(Queue.class)
				.enqueue("read", null,
						EnqueueOptions.defaults().maxAttempts(1).executionTimeout(Duration.ofMillis(200)));
			assertThat(context.getBean(Handler.class).readEnded).succeedsWithin(Polling.TIMEOUT);
		});
	}

	@Test
	@EnabledForJreRange(min = JRE.JAVA_21)
	@Tag(Kind.EXHAUSTIVE)
	void thousandsOfHandlersRunAtOnce() {
		application(true).withPropertyValues("workhorse.worker.queues.default.concurrency=" + SLOTS).run((context) -> {
			for (int i = 0; i < SLOTS / 100; i++) {
				context.getBean(Queue.class)
					.enqueueAll(Collections.nCopies(100, new EnqueueRequest("meet", null, EnqueueOptions.defaults())));
			}
			Polling.await("all handlers").until(context.getBean(Handler.class).absent::getCount, (left) -> left == 0);
			assertThat(ManagementFactory.getThreadMXBean().getThreadCount()).isLessThan(SLOTS / 3);
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@EnabledForJreRange(min = JRE.JAVA_21)
	@Tag(Kind.EXHAUSTIVE)
	void interruptOfAVirtualThreadReachesNobodyElse(boolean keys) {
		TestJobStore.application(database)
			.withPropertyValues("spring.datasource.hikari.maximum-pool-size=10")
			.run((context) -> {
				JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
				jdbc.execute("truncate workhorse.job, workhorse.job_run, workhorse.job_outcome");
				enqueueAmidInterrupts(context.getBean(Queue.class), jdbc, keys);
			});
	}

	private static void enqueueAmidInterrupts(Queue queue, JdbcTemplate jdbc, boolean keys) throws Exception {
		// it closes the socket of the statement that the thread waits for
		VirtualThreadTaskExecutor executor = new VirtualThreadTaskExecutor();
		Set<Thread> interrupted = ConcurrentHashMap.newKeySet();
		AtomicInteger lost = new AtomicInteger();
		AtomicBoolean over = new AtomicBoolean();
		for (int thread = 0; thread < THREADS / 2; thread++) {
			executor.execute(() -> {
				interrupted.add(Thread.currentThread());
				while (!over.get()) {
					try {
						queue.enqueue("interrupted", 0);
					}
					catch (DataAccessException ex) {
						lost.incrementAndGet();
					}
					Thread.interrupted();
				}
			});
		}
		List<Future<List<EnqueueResult>>> others = IntStream.range(0, THREADS / 2)
			.mapToObj((thread) -> executor.submit(() -> IntStream.range(0, 200)
				.mapToObj((i) -> queue.enqueueWithResult("type", i,
						(keys) ? EnqueueOptions.idempotencyKey(thread + "-" + i) : EnqueueOptions.defaults()))
				.toList()))
			.toList();
		while (!others.stream().allMatch(Future::isDone)) {
			// Interrupt as a timeout does. Otherwise PoolWatchdog would leave the threads
			// that spin in HikariCP 7.1, and they would stop all others.
			interrupted.forEach(HandlerInterrupts.SHARED::interrupt);
			LockSupport.parkNanos(5_000_000);
		}
		over.set(true);
		for (Future<List<EnqueueResult>> other : others) {
			assertThat(other.get()).extracting(EnqueueResult::outcome).containsOnly(EnqueueOutcome.ACCEPTED);
		}
		assertThat(lost.get()).as("connections lost").isPositive();
		assertThat(jdbc.queryForObject("select count(*) from workhorse.job where type = 'type'", Integer.class))
			.isEqualTo(THREADS / 2 * 200);
	}

	private static ApplicationContextRunner application(boolean virtual) {
		return TestJobStore.application(database)
			.withPropertyValues("spring.threads.virtual.enabled=" + virtual)
			.withUserConfiguration(Handler.class);
	}

	private static String classOfTheThread(boolean virtual) {
		String[] result = new String[1];
		application(virtual).run((context) -> {
			UUID id = context.getBean(Queue.class).enqueue("thread", null);
			result[0] = TestJobStore.awaitFinished(context, id).result();
		});
		return result[0];
	}

	@Configuration(proxyBeanMethods = false)
	static class Handler {

		private final CompletableFuture<Void> readEnded = new CompletableFuture<>();

		private final CountDownLatch absent = new CountDownLatch(SLOTS);

		private final AtomicInteger computing = new AtomicInteger();

		private volatile boolean computed;

		@JobHandler("compute")
		void compute() {
			this.computing.incrementAndGet();
			while (!this.computed) {
				Thread.onSpinWait();
			}
		}

		@JobHandler("read")
		int read() throws IOException {
			try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
					Socket socket = new Socket(silent.getInetAddress(), silent.getLocalPort())) {
				return socket.getInputStream().read();
			}
			finally {
				this.readEnded.complete(null);
			}
		}

		@JobHandler("meet")
		void meet() throws InterruptedException {
			this.absent.countDown();
			this.absent.await();
		}

		// isVirtual() is unknown to Java 17
		@JobHandler("thread")
		String thread() {
			return Thread.currentThread().getClass().getSimpleName();
		}

	}

}
