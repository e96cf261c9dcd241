package dev.workhorse.compatibility;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

import javax.management.MBeanOperationInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.observation.AttemptOutcome;
import dev.workhorse.observation.DependentOutcome;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.ReleasedLists;
import dev.workhorse.testsupport.TestDatabase;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.search.Search;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.AbstractDiscoveredOperation;
import org.springframework.boot.actuate.endpoint.invoke.OperationParameter;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;
import org.springframework.boot.actuate.endpoint.web.WebOperation;
import org.springframework.boot.actuate.endpoint.web.WebOperationRequestPredicate;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Compares the meters, routes and responses of a running application with those of each
 * release.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(Kind.COMPATIBILITY)
class ReleasedActuatorIntegrationTests {

	private static final String ENDPOINT = "/actuator/workhorse";

	@AutoClose
	private static final TestDatabase database = TestJobStore.emptyDatabase();

	private static ConfigurableApplicationContext context;

	private static ConfigurableApplicationContext withStores;

	private static Map<String, UUID> jobs;

	private static WorkflowRoutes workflows;

	private static SpringApplicationBuilder application(Class<?>... sources) {
		return new SpringApplicationBuilder(sources).properties(TestJobStore.properties(database))
			.properties("server.port=0", "spring.flyway.enabled=false", "spring.liquibase.enabled=false",
					"spring.main.banner-mode=off", "spring.application.version=1.0", "workhorse.metrics.interval=1s",
					"workhorse.misspelled=causes a warning", "management.endpoints.jmx.domain=released",
					"management.endpoints.jmx.exposure.include=workhorse",
					"management.endpoints.web.exposure.include=workhorse,health",
					"management.endpoint.health.show-details=always",
					"management.endpoint.workhorse.access=unrestricted",
					"management.endpoint.workhorse.startable-types=startable",
					"management.endpoint.workhorse.show-values=always");
	}

	private static String url(ConfigurableApplicationContext application) {
		return "http://localhost:" + application.getEnvironment().getProperty("local.server.port");
	}

	@BeforeAll
	static void start() {
		withStores = application(ProbedStores.class).properties("workhorse.metrics.per-store=true").run();
		withStores.getBean(Queue.class).enqueue("unhandled", 1, EnqueueOptions.defaults().queue("idle"));
		context = application(ProbedApplication.class, ProbedWorkflows.class).properties("spring.jmx.enabled=true")
			.run();
		jobs = context.getBean(ProbedApplication.class).createJobs();
		workflows = new WorkflowRoutes(url(context), context.getBean(ProbedWorkflows.class).createJobs());
		// once a second refresh shows, the first one has registered all its gauges
		List<ConfigurableApplicationContext> both = List.of(context, withStores);
		for (String queue : List.of("first", "second")) {
			both.forEach((each) -> each.getBean(Queue.class)
				.enqueue("unhandled", 1, EnqueueOptions.defaults().queue(queue)));
			Polling.await("gauges")
				.until(() -> both.stream().allMatch((each) -> meters(each).tag("queue", queue).gauge() != null));
		}
	}

	private static Search meters(ConfigurableApplicationContext application) {
		return Search.in(application.getBean(MeterRegistry.class)).name((name) -> name.startsWith("workhorse."));
	}

	@AfterAll
	static void stop() {
		stopWorker();
		context.close();
		withStores.close();
	}

	private static void stopWorker() {
		context.getBean(ProbedWorkflows.class).finishHandlers();
		context.getBean(ProbedApplication.class).stopWorker();
	}

	@Test
	@Order(1) // before actions change the jobs
	void metersKeepTheirNamesKindsAndTags() throws IOException {
		context.getBeansOfType(WorkhorseListener.class).values().forEach((listener) -> {
			listener.onLeaseLost(UUID.randomUUID(), "default", "good");
			listener.onPostponement(new WorkhorseListener.AttemptEnded(UUID.randomUUID(), "default", "good", 1,
					AttemptOutcome.RELEASED, Duration.ZERO));
			listener.onTimeout(UUID.randomUUID(), "default", "good");
			listener.onLateReturn(UUID.randomUUID(), "default", "good", Duration.ofSeconds(1));
			listener.onMaintenance(1, 1);
			for (DependentOutcome outcome : DependentOutcome.values()) {
				listener.onDependentDecided(UUID.randomUUID(), "default", "good", outcome);
			}
		});
		for (String gauge : List.of("paused.jobs", "paused.indefinitely", "queue.issues", "failure.ratio", "blocked",
				"recurring.success.ratio")) {
			Polling.await(gauge)
				.until(() -> context.getBean(MeterRegistry.class).find("workhorse." + gauge).gauge() != null);
		}
		Polling.await("the issues of a store")
			.until(() -> withStores.getBean(MeterRegistry.class)
				.find("workhorse.queue.issues")
				.tags("store", "working", "queue", "idle")
				.gauge() != null);
		Set<String> lines = new TreeSet<>();
		for (ConfigurableApplicationContext application : List.of(context, withStores)) {
			meters(application).meters().forEach((meter) -> lines.addAll(describeMeter(meter.getId())));
		}
		ReleasedLists.assertKept("meters", lines);
	}

	private static List<String> describeMeter(Meter.Id meter) {
		List<String> lines = new ArrayList<>();
		lines.add("%s: %s, unit %s".formatted(meter.getName(), meter.getType(), meter.getBaseUnit()));
		for (io.micrometer.core.instrument.Tag tag : meter.getTags()) {
			boolean label = Set.of("mode", "outcome", "state").contains(tag.getKey());
			lines.add(meter.getName() + ": tag " + tag.getKey() + ((label) ? "=" + tag.getValue() : ""));
		}
		return lines;
	}

	@Test
	void routesAndJmxOperationsKeepTheirParameters() throws Exception {
		Set<String> lines = new TreeSet<>();
		context.getBean(WebEndpointsSupplier.class)
			.getEndpoints()
			.stream()
			.filter((endpoint) -> endpoint.getEndpointId().equals(EndpointId.of("workhorse")))
			.flatMap((endpoint) -> endpoint.getOperations().stream())
			.forEach((operation) -> lines.addAll(describeRoute(operation)));
		ObjectName name = new ObjectName("released:type=Endpoint,name=Workhorse");
		for (MBeanOperationInfo operation : context.getBean(MBeanServer.class).getMBeanInfo(name).getOperations()) {
			lines.add("JMX " + operation.getName()
					+ Arrays.stream(operation.getSignature())
						.map((parameter) -> ClassUtils.getShortName(parameter.getType()) + " " + parameter.getName())
						.toList());
		}
		ReleasedLists.assertKept("routes", lines);
	}

	private static List<String> describeRoute(WebOperation operation) {
		WebOperationRequestPredicate request = operation.getRequestPredicate();
		String route = request.getHttpMethod() + " " + request.getPath();
		List<String> lines = new ArrayList<>();
		request.getProduces().forEach((type) -> lines.add(route + ": produces " + type));
		for (OperationParameter parameter : ((AbstractDiscoveredOperation) operation).getOperationMethod()
			.getParameters()) {
			if (parameter.getType() != SecurityContext.class) {
				lines.add(route + ": takes " + parameter.getName());
			}
			if (!parameter.isMandatory()) {
				lines.add(route + ": works without " + parameter.getName());
			}
		}
		return lines;
	}

	@Test
	void responsesKeepTheirMembers() throws IOException {
		Responses responses = new Responses(url(context), jobs);
		String redriven = responses.act(ENDPOINT + "/dead-letters/{failed}", "redrive").path("jobId").asString();
		context.getBean(ProbedApplication.class).add("redriven", JobState.FAILED, UUID.fromString(redriven));
		responses.act(ENDPOINT + "/queues/idle", "pause");
		responses.get(ENDPOINT + "/queues/maintenance");
		read(responses);
		workflows.callWhileWorking();
		// a node that stops stores its activity
		stopWorker();
		responses.get(ENDPOINT + "/activity");
		responses.get(ENDPOINT + "/history?last=1h");
		workflows.callWhileStopped();
		act(responses);
		misuseIdempotencyKey(responses);
		Set<String> lines = new TreeSet<>(responses.lines());
		lines.addAll(workflows.lines());
		ProbedStores.callRoutes(url(withStores)).forEach((line) -> lines.add("with stores: " + line));
		ReleasedLists.assertKept("responses", lines);
	}

	private static void read(Responses responses) {
		Polling.await("health details")
			.until(() -> !responses.get("/actuator/health/workhorse").at("/details/unhandledTypes").isEmpty());
		responses.get(ENDPOINT);
		for (String path : List.of("jobs", "jobs?type=bad&size=1", "dead-letters", "dead-letters/{failed}",
				"dead-letter-groups", "keys", "keys/default", "queues", "queues/idle", "nodes", "recurring-jobs",
				"recurring-jobs/daily")) {
			responses.get(ENDPOINT + "/" + path);
		}
		jobs.keySet().forEach((name) -> responses.get(ENDPOINT + "/jobs/{" + name + "}"));
	}

	private static void act(Responses responses) {
		responses.act(ENDPOINT + "/subscriptions/subscriber", "end", Map.of("event", "closed"));
		responses.get(ENDPOINT + "/subscriptions");
		responses.act(ENDPOINT + "/dead-letters", "redrive", Map.of("dryRun", true));
		responses.act(ENDPOINT + "/dead-letters", "redrive");
		responses.act(ENDPOINT + "/jobs/{succeeded}", "release-key");
		String digest = responses.get(ENDPOINT + "/keys/default").at("/items/0/digest").asString();
		responses.act(ENDPOINT + "/keys/default", "release-key", Map.of("digest", digest));
		List.of("run-now", "cancel", "redrive")
			.forEach((action) -> responses.act(ENDPOINT + "/jobs/{scheduled}", action));
		responses.get(ENDPOINT + "/jobs/{scheduled}");
		List.of("resume", "purge").forEach((action) -> responses.act(ENDPOINT + "/queues/idle", action));
		List.of("pause", "resume", "run-now", "remove")
			.forEach((action) -> responses.act(ENDPOINT + "/recurring-jobs/daily", action));
	}

	private static void misuseIdempotencyKey(Responses responses) {
		String header = "Idempotency-Key";
		responses.send(header + " missing", responses.post("/orders").body("1"));
		responses.send(header + " malformed", responses.post("/orders").header(header, "\"open").body("1"));
		responses.send(header + " new", responses.post("/orders").header(header, "\"key\"").body("1"));
		responses.send(header + " reused", responses.post("/orders").header(header, "\"key\"").body("2"));
	}

}
