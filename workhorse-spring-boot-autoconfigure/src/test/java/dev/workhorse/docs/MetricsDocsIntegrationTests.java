package dev.workhorse.docs;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.JobItem;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.observation.AttemptOutcome;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.Recurring;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import dev.workhorse.workflow.Workflows;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Holds the table in {@code docs/reference/metrics.md} to what a scrape of a whole
 * application shows: the same meters with the same tags, neither more nor less. The
 * alerts, the dashboard and the autoscaler ask for nothing that is not there, if the
 * application is labelled as the manual says.
 */
@Tag(Kind.DOCS)
class MetricsDocsIntegrationTests {

	private static final Pattern ROW = Pattern
		.compile("(?m)^\\| `(workhorse[a-z.]+)` \\| `(\\w+)` \\|[^|]*\\|([^|]*)\\|");

	private static final Pattern TAG = Pattern.compile("`(\\w+)`(?: \\([^)]*\\))?");

	private static final Pattern TYPE = Pattern.compile("(?m)^# TYPE (workhorse\\w+) (\\w+)$");

	private static final Pattern SAMPLE = Pattern.compile("(?m)^(workhorse\\w+)(?:\\{([^}]*)})? ");

	/** A series in an expression of Prometheus, with its matchers. */
	private static final Pattern SELECTOR = Pattern.compile("(workhorse_\\w+)(?:\\{[^}]*})?");

	private static final Pattern MATCHED_LABEL = Pattern.compile("(\\w+)[=!]~?\"");

	private static final Pattern GROUPING = Pattern.compile("by \\(([^)]+)\\)");

	@Test
	void tableAlertsAndDashboardAreWhatAScrapeShows() {
		Map<String, Set<String>> documented = documented();
		try (TestDatabase database = TestJobStore.emptyDatabase();
				ConfigurableApplicationContext context = application(database)) {
			useEverything(context);
			PrometheusMeterRegistry registry = context.getBean(PrometheusMeterRegistry.class);
			Map<String, Set<String>> scraped = Polling.await("all meters")
				.until(() -> scraped(registry.scrape()), (found) -> found.keySet().containsAll(documented.keySet()));
			context.getBean(Shop.class).end.countDown();
			assertThat(scraped).isEqualTo(documented);
			List<String> alerts = alerts();
			assertThat(alerts).hasSize(14);
			// Only an application with several stores has that gauge.
			Polling.await("what the alerts ask for")
				.until(() -> missing(alerts, registry.scrape()), List.of("workhorse_stores_failing[]")::equals);
			List<String> queries = dashboard();
			assertThat(queries).hasSizeGreaterThan(10);
			Polling.await("what the dashboard asks for")
				.until(() -> missing(queries, registry.scrape()), List::isEmpty);
			assertThat(registry.get("workhorse.recurring.unsuccessful")
				.tags("queue", "default", "type", "bad")
				.gauge()
				.value()).isBetween(7_100.0, 7_800.0);
			assertThat(registry.scrape()).contains("workhorse_handler_seconds_bucket")
				.contains("workhorse_jobs{application=\"shop\",queue=\"elsewhere\",state=\"ready\"}");
			pausedKeyIsCountedApartAndNeverNamed(registry);
			assertAllSamplesNameTheShop(registry.scrape());
			webNodeSharesTheLabelAndServesTheAutoscaler(database);
		}
	}

	private static void pausedKeyIsCountedApartAndNeverNamed(PrometheusMeterRegistry registry) {
		Polling.await("the paused job")
			.until(() -> registry.scrape()
				.contains("workhorse_paused_jobs{application=\"shop\",queue=\"default\"} 1.0"));
		assertThat(registry.find("workhorse.paused.jobs").tag("queue", "elsewhere").gauges()).isEmpty();
		assertThat(registry.find("workhorse.paused").tag("queue", "default").gauges()).isEmpty();
		assertThat(registry.scrape()).doesNotContain("acme");
	}

	private static void webNodeSharesTheLabelAndServesTheAutoscaler(TestDatabase database) {
		List<String> queries = page("scaling.md").lines().filter((line) -> line.contains("(workhorse_")).toList();
		assertThat(queries).hasSize(2).allMatch((query) -> query.contains("application=\"shop\""));
		try (ConfigurableApplicationContext web = application(database, "workhorse.worker.enabled=false")) {
			PrometheusMeterRegistry registry = web.getBean(PrometheusMeterRegistry.class);
			Polling.await("what the autoscaler asks for")
				.until(() -> missing(queries, registry.scrape()), List::isEmpty);
			Polling.await("the worker")
				.until(() -> registry.scrape().contains("workhorse_nodes{application=\"shop\"} 1.0"));
			assertAllSamplesNameTheShop(registry.scrape());
		}
	}

	private static void assertAllSamplesNameTheShop(String scrape) {
		assertThat(scrape.lines().filter((line) -> line.startsWith("workhorse"))).isNotEmpty()
			.allMatch((sample) -> sample.contains("application=\"shop\""));
	}

	private static String page(String name) {
		return Book.read(Book.root().resolve("docs/operating").resolve(name));
	}

	private static void useEverything(ConfigurableApplicationContext context) {
		Queue queue = context.getBean(Queue.class);
		EnqueueOptions key = EnqueueOptions.idempotencyKey("a key that is held");
		queue.enqueue("unhandled", 1, EnqueueOptions.defaults().queue("elsewhere"));
		queue.enqueue("good", 1, key);
		queue.enqueue("good", 1, key);
		context.getBean(Conductor.class).invoke("good", 1);
		context.getBean(Conductor.class).emit("shop.opened", null);
		TestJobStore.awaitFinished(context, queue.enqueue("bad", 1));
		Workflows workflows = context.getBean(Workflows.class);
		workflows.await(queue.enqueue("batch", 1, EnqueueOptions.idempotencyKey("kept")), Void.class, Polling.TIMEOUT);
		workflows.enqueueGroup(new EnqueueRequest("good", 1), List.of());
		queue.enqueue("flaky", 1);
		context.getBean(Jobs.class).pause("elsewhere", new Audit("ada", "test"));
		context.getBean(Jobs.class).partPauses().pause(QueuePart.ofKey("default", "acme"), new Audit("ada", "test"));
		queue.enqueue("good", 1, EnqueueOptions.defaults().concurrencyKey("acme"));
		context.getBean(RecurringJobs.class).put("failing", "bad", 1, Recurrence.cron("@yearly"));
		context.getBean(JdbcTemplate.class)
			.update("update workhorse.recurring_job set unsuccessful_since = now() - interval '2 hours' where name = 'failing'");
		UUID slow = queue.enqueue("slow", 1);
		workflows.signal(slow, "hurry", null);
		Polling.await("slow").until(() -> context.getBean(Shop.class).running.contains(slow));
		// as the worker says it when a lease is lost or a handler takes too long
		context.getBeansOfType(WorkhorseListener.class).values().forEach((listener) -> {
			listener.onLeaseLost(UUID.randomUUID(), "default", "good");
			listener.onPostponement(new WorkhorseListener.AttemptEnded(UUID.randomUUID(), "default", "good", 1,
					AttemptOutcome.RELEASED, Duration.ZERO));
			listener.onTimeout(UUID.randomUUID(), "default", "good");
			listener.onLateReturn(UUID.randomUUID(), "default", "good", Duration.ofSeconds(1));
		});
	}

	private static Map<String, Set<String>> documented() {
		Map<String, Set<String>> rows = new TreeMap<>();
		Matcher row = ROW.matcher(Book.read(Book.root().resolve("docs/reference/metrics.md")));
		while (row.find()) {
			Set<String> tags = new TreeSet<>();
			TAG.matcher(row.group(3)).results().forEach((tag) -> tags.add(tag.group(1)));
			assertThat(row.group(2)).startsWith(row.group(1).replace('.', '_'));
			rows.put(row.group(2), tags);
		}
		return rows;
	}

	private static List<String> alerts() {
		Map<String, List<Map<String, List<Map<String, String>>>>> file = new Yaml().load(page("alerts.yml"));
		return file.get("groups").get(0).get("rules").stream().map((rule) -> rule.get("expr")).toList();
	}

	private static List<String> dashboard() {
		JsonNode file = JsonMapper.shared().readTree(page("dashboard.json"));
		return file.findValues("expr").stream().map(JsonNode::stringValue).toList();
	}

	/**
	 * The series that queries ask for and a scrape does not show.
	 */
	private static List<String> missing(List<String> queries, String scrape) {
		List<String> missing = new ArrayList<>();
		for (String query : queries.stream().flatMap(Pattern.compile("\\s(or|unless on)\\s")::splitAsStream).toList()) {
			List<String> labels = GROUPING.matcher(query)
				.results()
				.flatMap((by) -> Arrays.stream(by.group(1).split(", ")))
				// only an application with several stores can have this one
				.filter((label) -> !label.equals("store"))
				.map((label) -> label + "=")
				.distinct()
				.toList();
			SELECTOR.matcher(query).results().forEach((series) -> {
				List<String> wanted = new ArrayList<>(labels);
				MATCHED_LABEL.matcher(series.group()).results().forEach((label) -> wanted.add(label.group(1) + "="));
				if (!isShown(scrape, series.group(1), wanted)) {
					missing.add(series.group(1) + wanted);
				}
			});
		}
		return missing;
	}

	private static boolean isShown(String scrape, String series, List<String> labels) {
		return scrape.lines()
			.anyMatch((line) -> line.matches(series + "[{ ].*") && labels.stream().allMatch(line::contains));
	}

	private static Map<String, Set<String>> scraped(String scrape) {
		Map<String, Set<String>> meters = new TreeMap<>();
		TYPE.matcher(scrape)
			.results()
			// the maximum of a timer or summary is a family of its own
			.filter((type) -> !type.group(1).endsWith("_max"))
			.forEach((type) -> meters.put(type.group(1), new TreeSet<>()));
		SAMPLE.matcher(scrape).results().forEach((sample) -> {
			String family = sample.group(1).replaceFirst("_(count|sum|bucket|max)$", "");
			Set<String> tags = meters.getOrDefault(family, meters.get(sample.group(1)));
			if (tags != null && sample.group(2) != null) {
				tags.addAll(Arrays.stream(sample.group(2).split(",(?=\\w+=)"))
					.map((tag) -> tag.substring(0, tag.indexOf('=')))
					.filter((tag) -> !tag.equals("le") && !tag.equals("application"))
					.collect(Collectors.toSet()));
			}
		});
		return meters;
	}

	private static ConfigurableApplicationContext application(TestDatabase database, String... properties) {
		String label = page("observability.md").lines()
			.filter((line) -> line.startsWith("management.metrics.tags."))
			.findFirst()
			.orElseThrow();
		return new SpringApplicationBuilder(Shop.class).web(WebApplicationType.NONE)
			.properties(TestJobStore.properties(database))
			.properties(label)
			.properties(properties)
			.properties("spring.flyway.enabled=false", "spring.liquibase.enabled=false", "spring.main.banner-mode=off",
					"workhorse.metrics.interval=1s", "workhorse.retention.interval=100ms",
					"workhorse.retention.succeeded=0s", "workhorse.worker.shutdown-grace=1s",
					"management.metrics.distribution.percentiles-histogram.workhorse.handler=true")
			.run();
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Shop {

		private final CountDownLatch end = new CountDownLatch(1);

		private final Set<UUID> running = ConcurrentHashMap.newKeySet();

		@JobHandler(value = "flaky", retryPolicy = "fixed:PT1H")
		void flaky(int payload) {
			throw new IllegalStateException("The provider is down");
		}

		@JobHandler("good")
		@Recurring(every = "PT1S")
		void good() {
		}

		@JobHandler(value = "batch", batch = 2)
		void batch(List<JobItem<Integer>> items) {
		}

		@JobHandler("bad")
		void bad(JobContext job) {
			if (job.attempt() == 1) {
				throw new RetryLaterException("again", Duration.ofMillis(1));
			}
			throw new PermanentFailureException("bad");
		}

		@JobHandler("slow")
		void slow(JobContext job) throws InterruptedException {
			this.running.add(job.jobId());
			this.end.await();
		}

	}

}
