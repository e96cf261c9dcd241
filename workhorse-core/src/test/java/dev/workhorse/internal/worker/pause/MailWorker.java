package dev.workhorse.internal.worker.pause;

import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestSize;

/**
 * A node of {@link ProviderOutageIntegrationTests}, which sends each job to a provider.
 */
public final class MailWorker {

	static final String QUEUE = "mail";

	/** The name of the node that runs in a JVM of its own. */
	static final String CHILD = "child";

	private MailWorker() {
	}

	static WorkhorseBuilder configure(WorkhorseBuilder node, String name, String provider) {
		return node.name(name)
			.lease(Duration.ofSeconds(30))
			.pauseAfterFailures(QUEUE, TestSize.of(10, 20))
			.handler(HandlerDefinition.of(QUEUE, Integer.class, (mail, job) -> {
				HttpURLConnection call = (HttpURLConnection) URI.create("%s/%s?%d".formatted(provider, name, mail))
					.toURL()
					.openConnection(Proxy.NO_PROXY);
				call.getInputStream().close();
				return name;
			}));
	}

	/**
	 * Takes a JDBC URL and the address of the provider.
	 */
	@SuppressWarnings("resource") // until it is killed
	public static void main(String[] args) {
		HikariDataSource dataSource = new HikariDataSource();
		dataSource.setJdbcUrl(args[0]);
		dataSource.setMaximumPoolSize(4);
		// polls more often than the others, so that it is the first to probe
		Workhorse node = configure(Workhorse.builder(dataSource), CHILD, args[1]).pollInterval(Duration.ofMillis(20))
			.build();
		node.start();
		Polling.await("working").until(() -> Internals.of(node).workerStatus().working());
		System.out.println("working");
	}

}
