package dev.workhorse.autoconfigure.internal.connection;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.operations.Audit;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.core.task.VirtualThreadTaskExecutor;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.client.RestClient;

/**
 * An application on virtual threads whose ten handlers are interrupted together, while
 * other work keeps the processors busy. Eight are in a transaction and call a server that
 * never answers, and two wait for a connection. It exits with 0 if they all return.
 */
public final class InterruptedHandlersJvm {

	private static final int HANDLERS = 10;

	private static final int CONNECTIONS = 8;

	private static final Set<Thread> running = ConcurrentHashMap.newKeySet();

	private static final AtomicInteger calling = new AtomicInteger();

	private static final AtomicInteger returned = new AtomicInteger();

	private InterruptedHandlersJvm() {
	}

	/**
	 * Takes the JDBC URL, and then a {@link Cause} for each burst.
	 */
	public static void main(String[] args) {
		int exitCode = 1;
		try (ServerSocket silent = new ServerSocket(0, 200, InetAddress.getLoopbackAddress())) {
			ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
				.web(WebApplicationType.NONE)
				.run("--spring.datasource.url=" + args[0], "--spring.threads.virtual.enabled=true",
						"--spring.datasource.hikari.maximum-pool-size=" + CONNECTIONS, "--logging.level.root=error",
						"--workhorse.worker.shutdown-grace=0s", "--workhorse.worker.lease=6s");
			Workhorse operator = Workhorse.builder(new DriverManagerDataSource(args[0])).build();
			for (String cause : List.of(args).subList(1, args.length)) {
				burst(context, operator, Cause.valueOf(cause), "http://localhost:" + silent.getLocalPort());
			}
			exitCode = 0;
		}
		catch (IOException | RuntimeException ex) {
			ex.printStackTrace(System.out);
		}
		finally {
			// a JVM that hangs may never finish its shutdown hooks
			Runtime.getRuntime().halt(exitCode);
		}
	}

	private static void burst(ConfigurableApplicationContext context, Workhorse operator, Cause cause, String url) {
		calling.set(0);
		returned.set(0);
		EnqueueOptions options = EnqueueOptions.defaults()
			.maxAttempts(1)
			.executionTimeout(Duration.ofSeconds((cause == Cause.TIMEOUT) ? 3 : 600));
		List<EnqueueResult> jobs = context.getBean(Queue.class)
			.enqueueAll(Collections.nCopies(HANDLERS, new EnqueueRequest("call", url, options)));
		Polling.await("the calls")
			.until(() -> returned.get() > 0 || (running.size() == HANDLERS && calling.get() == CONNECTIONS));

		for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
			new VirtualThreadTaskExecutor().execute(InterruptedHandlersJvm::computeUntilAllAreInterrupted);
		}
		if (cause == Cause.CANCEL) {
			jobs.forEach((job) -> operator.jobs().cancelAndInterrupt(job.jobId(), new Audit("ann", "too slow")));
		}
		if (cause == Cause.SHUTDOWN) {
			Internals.of(context.getBean(Workhorse.class)).stopWorker(Duration.ZERO);
		}

		Polling.await("the handlers after " + cause).until(returned::get, (count) -> count >= HANDLERS);
	}

	private static void computeUntilAllAreInterrupted() {
		long end = System.nanoTime() + Duration.ofSeconds(5).toNanos();
		while (!running.stream().allMatch(Thread::isInterrupted) && end - System.nanoTime() > 0) {
			Thread.onSpinWait();
		}
	}

	enum Cause {

		TIMEOUT, CANCEL, SHUTDOWN

	}

	@ImportAutoConfiguration({ DataSourceAutoConfiguration.class, DataSourceTransactionManagerAutoConfiguration.class,
			TransactionAutoConfiguration.class, WorkhorseAutoConfiguration.class })
	@Import(Provider.class)
	static class Application {

		private final Provider provider;

		Application(Provider provider) {
			this.provider = provider;
		}

		@JobHandler("call")
		void call(String url) {
			running.add(Thread.currentThread());
			try {
				this.provider.call(url);
			}
			finally {
				running.remove(Thread.currentThread());
				returned.incrementAndGet();
			}
		}

	}

	static class Provider {

		private final RestClient client = RestClient.builder()
			.requestFactory(new JdkClientHttpRequestFactory())
			.build();

		@Transactional
		void call(String url) {
			calling.incrementAndGet();
			this.client.get().uri(url).retrieve().toBodilessEntity();
		}

	}

}
