package dev.workhorse.internal.citus;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.TestDatabase;
import dev.workhorse.workflow.Workflows;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Calls every reading method of the API in a transaction that the server keeps read-only.
 * A call that took its statement for a write would fail there.
 */
class ReadOnlyTransactionsIntegrationTests {

	private static final DistributedDatabases databases = new DistributedDatabases();

	/** These write without an {@link Audit}. The last two store their counts. */
	private static final String WRITERS = "prepare.*|discardBulk|resume|signal|enqueueGroup|put|remove|statistics|countRetrying";

	private static TestDatabase database;

	private static Workhorse node;

	/** A job that has succeeded, a dead letter, a waiting workflow and a group. */
	private static List<UUID> jobs;

	@BeforeAll
	static void storeJobs() {
		database = databases.create((dataSource) -> Workhorse.builder(dataSource).build().prepareSchema());
		node = Workhorse.builder(database.dataSource())
			.manual()
			.handler(HandlerDefinition.of("echo", String.class, (payload, job) -> payload))
			.handler(HandlerDefinition.of("fail", String.class, (payload, job) -> {
				throw new IllegalStateException("broken");
			}))
			.handler(HandlerDefinition.of("wait", String.class,
					(payload, job) -> job.awaitSignal("go", String.class, Duration.ofDays(1))))
			.build();
		node.start();
		UUID succeeded = run("echo", EnqueueOptions.idempotencyKey("default"));
		UUID failed = run("fail", EnqueueOptions.defaults().maxAttempts(1));
		run("fail", EnqueueOptions.defaults());
		UUID waiting = run("wait", EnqueueOptions.defaults());
		EnqueueRequest echo = new EnqueueRequest("echo", "x", EnqueueOptions.defaults());
		jobs = List.of(succeeded, failed, waiting, node.workflows().enqueueGroup(echo, List.of(echo)).jobId());
		node.recurringJobs().put("default", "echo", "x", Recurrence.every(Duration.ofDays(1)));
		node.jobs().pause("default", new Audit("ada", "maintenance"));
	}

	private static UUID run(String type, EnqueueOptions options) {
		UUID job = node.queue().enqueue(type, "x", options);
		assertThat(node.run(job)).isPresent();
		return job;
	}

	@AfterAll
	static void stop() {
		node.stop(Duration.ZERO);
		databases.drop(database);
	}

	static Stream<Named<Method>> readers() {
		return Stream.of(Jobs.class, Workflows.class, RecurringJobs.class)
			.flatMap((api) -> Stream.of(api.getMethods()))
			.filter((method) -> !Modifier.isStatic(method.getModifiers()) && !method.getName().matches(WRITERS))
			.filter((method) -> !List.of(method.getParameterTypes()).contains(Audit.class))
			.filter((method) -> Stream.of(method.getParameters()).noneMatch((each) -> each.getName().equals("by")))
			// they refuse to wait in any transaction
			.filter((method) -> !method.getName().startsWith("await"))
			.map((method) -> Named.of(method.getName(), method));
	}

	@ParameterizedTest
	@MethodSource("readers")
	void readerAnswers(Method method) {
		Object target = Map
			.of(Jobs.class, node.jobs(), Workflows.class, node.workflows(), RecurringJobs.class, node.recurringJobs())
			.get(method.getDeclaringClass());
		for (UUID job : List.of(method.getParameterTypes()).contains(UUID.class) ? jobs : jobs.subList(0, 1)) {
			Object[] arguments = Stream.of(method.getParameters())
				.map((parameter) -> argument(parameter, job))
				.toArray();
			inReadOnlyTransaction(() -> {
				Object answer = ReflectionUtils.invokeMethod(method, target, arguments);
				assertThat((answer instanceof Stream<?> lazy) ? lazy.toList() : answer).isNotNull();
			});
		}
	}

	@Test
	void searchesFollowLinksAndReadPayloads() {
		inReadOnlyTransaction(() -> {
			for (JobSearch search : List.of(JobSearch.all().inWorkflowOf(jobs.get(3)),
					JobSearch.all().membersOf(jobs.get(3)), JobSearch.all().retrying(),
					JobSearch.all().matching("x").inPayloads())) {
				assertThat(node.jobs().search(search, null, 10).hits()).isNotEmpty();
			}
		});
	}

	private static Object argument(Parameter parameter, UUID job) {
		if (parameter.getName().equals("after")) {
			return null;
		}
		if (parameter.getName().equals("digest")) {
			return Internals.of(node).jobs().liveKeys(1).get(0).digest();
		}
		Map<Class<?>, Object> values = Map.of(UUID.class, job, Collection.class, jobs, String.class, "default",
				int.class, 10, JobFilter.class, JobFilter.all(), JobSearch.class, JobSearch.all(),
				DeadLetterFilter.class, DeadLetterFilter.all(), Debounce.class,
				Debounce.reset("default", Duration.ofMinutes(1)));
		assertThat(values).as("a value for each type of parameter").containsKey(parameter.getType());
		return values.get(parameter.getType());
	}

	private static void inReadOnlyTransaction(Runnable reads) {
		TransactionTemplate transaction = new TransactionTemplate(new JdbcTransactionManager(database.dataSource()));
		transaction.setReadOnly(true);
		transaction.executeWithoutResult((status) -> {
			reads.run();
			// also fails if a swallowed error has aborted the transaction
			assertThat(
					new JdbcTemplate(database.dataSource()).queryForObject("show transaction_read_only", String.class))
				.isEqualTo("on");
		});
	}

}
