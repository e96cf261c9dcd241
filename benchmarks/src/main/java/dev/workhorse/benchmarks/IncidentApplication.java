package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.BitSet;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

import dev.workhorse.JobType;
import dev.workhorse.autoconfigure.WorkhorseCustomizer;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.runtime.WorkhorseBuilder;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;

/**
 * The application that an {@link IncidentNode} runs. The cause of the incident is gone,
 * so the handler of the {@link IncidentJobs} succeeds.
 */
@EnableAutoConfiguration
public class IncidentApplication {

	/** Precedes the port in the output. */
	static final String LISTENING = "Listening on port ";

	/** Precedes the number of a job in the output. */
	static final String RAN_TWICE = "Ran twice: ";

	/** The property that turns off the worker and all background loops. */
	static final String MANUAL = "incident.manual";

	/** How long a {@link Probe} waits. */
	static final Duration WAIT = Duration.ofSeconds(1);

	private final BitSet syncedOrders = new BitSet();

	private final Map<UUID, Long> waitingSince = new ConcurrentHashMap<>();

	/**
	 * Start with the given settings, and print the port.
	 */
	public static void main(String[] args) {
		String port = SpringApplication.run(IncidentApplication.class, args)
			.getEnvironment()
			.getRequiredProperty("local.server.port");
		System.out.println(LISTENING + port);
	}

	/**
	 * A node whose worker is merely disabled still watches the store for its log.
	 */
	@Bean
	@ConditionalOnProperty(MANUAL)
	static WorkhorseCustomizer manual() {
		return WorkhorseBuilder::manual;
	}

	@JobHandler(IncidentJobs.TYPE)
	synchronized void sync(Payload order) {
		int number = Math.toIntExact(order.number());
		if (this.syncedOrders.get(number)) {
			System.out.println(RAN_TWICE + number);
		}
		this.syncedOrders.set(number);
	}

	@JobHandler(IncidentJobs.REPORT)
	void report(Payload report) {
	}

	/**
	 * Wait as the probe says.
	 * @return how many milliseconds after the end of its wait the job went on
	 */
	@JobHandler(retryPolicy = "fixed:1s")
	long probe(Probe probe, JobContext job) {
		long since = (probe.kind() == Wait.DELAY) ? probe.enqueuedAt()
				: this.waitingSince.computeIfAbsent(job.jobId(), (id) -> System.currentTimeMillis());
		if (probe.kind() == Wait.RETRY && job.attempt() == 1) {
			throw new IllegalStateException("The first attempt of this probe fails");
		}
		if (probe.kind() == Wait.SLEEP) {
			job.sleep("rest", WAIT);
		}
		return System.currentTimeMillis() - since - WAIT.toMillis();
	}

	/**
	 * The ways in which a job waits for a time.
	 */
	enum Wait {

		DELAY, RETRY, SLEEP

	}

	/**
	 * A job in a queue of its own that measures how late it starts after a wait.
	 *
	 * @param kind how it waits
	 * @param enqueuedAt the machine's time in milliseconds
	 */
	@JobType(value = "probe", queue = "probes")
	record Probe(Wait kind, long enqueuedAt) {

	}

}
