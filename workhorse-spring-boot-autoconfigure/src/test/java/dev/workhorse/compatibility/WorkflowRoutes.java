package dev.workhorse.compatibility;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Calls the routes that show and change the jobs of {@link ProbedWorkflows}.
 */
final class WorkflowRoutes {

	private static final String ENDPOINT = "/actuator/workhorse/";

	private final Map<String, UUID> ids;

	private final Responses responses;

	WorkflowRoutes(String url, Map<String, UUID> jobs) {
		this.ids = new TreeMap<>(jobs);
		this.responses = new Responses(url, this.ids);
	}

	void callWhileWorking() {
		this.ids.keySet().forEach((name) -> get("diagnoses/{" + name + "}"));
		List.of("links/{group}", "links/{dependent}", "links/{done}").forEach(this::get);
		List.of("workflows", "workflows/{dependent}", "workflows/{parent}").forEach(this::get);
		for (String list : List.of("signal-waits", "signal-waits/{approval}", "signals/{approval}",
				"lingering-handlers", "retrying", "dead-letter-causes", "search?type=logging&size=1",
				"search?q=approval", "search?retrying=true", "search?parent={parent}", "search?group={group}",
				"search?workflow={group}", "search?ids={dead}&state=failed&queue=default")) {
			assertThat(get(list).path("items")).as(list).isNotEmpty();
		}
		assertThat(get("signals/{share}").at("/items/1/discardMessage").isString()).isTrue();
		assertThat(get("search?ids={dead}&oldestFirst=true").at("/items/0/errorMessage").isString()).isTrue();
		assertThat(get("search?ids={dead}&node=absent").path("items")).isEmpty();
		assertThat(get("search?ids={dead}&concurrencyKey=absent").path("items")).isEmpty();
		assertThat(get("search?fold=true").path("items")).isNotEmpty();
		assertThat(get("search-counts?type=logging").at("/all/count").asInt()).isPositive();
		assertThat(get("search?q=bank&onlyInErrors=true").path("items")).isNotEmpty();
		assertThat(get("diagnoses/{dead}").at("/log/lines")).isNotEmpty();
		assertThat(get("history").at("/total/errors")).isNotEmpty();
		assertThat(get("search-suggestions").at("/types/items")).isNotEmpty();
		assertThat(get("issues").path("items")).isNotEmpty();
		assertThat(get("go-live").findValues("snippets")).isNotEmpty();
		overrideLimits();
		act("lingering-handlers/{lingering}", "release", "released");
	}

	/**
	 * Call the actions whose results a worker could change.
	 */
	void callWhileStopped() {
		signal("true", "accepted");
		signal("true", "replayed");
		signal("false", "conflict");
		assertThat(post("bulk-actions", "cancel", Map.of("action", "cancel", "group", this.ids.get("group").toString()))
			.path("consequences")).isNotEmpty();
		act("links/{group}", "cancel-members", "cancelled");
		for (String action : List.of("retry", "dismiss")) {
			this.responses.act(ENDPOINT + "dead-letters", action, Map.of("type", "logging", "dryRun", true));
		}
		act("dead-letters/{dead}", "dismiss", "dismissed");
		get("jobs/{dead}");
		act("jobs/{dead}", "retry", "retried");
		act("jobs/{done}", "retry", "not-a-dead-letter");
		for (String action : List.of("cancel", "abort", "purge", "run-now", "retry", "dismiss", "erase")) {
			prepare(Map.of("action", action, "type", "logging"));
		}
		act("bulk-actions/{bulk}", "discard", "discarded");
		prepare(Map.of("action", "reschedule", "type", "logging", "runAt", Instant.now().plusSeconds(3600).toString()));
		assertThat(this.responses.act(ENDPOINT + "bulk-actions/{bulk}", "proceed").path("applied").asInt())
			.isPositive();
		prepare(Map.of("action", "erase", "ids", this.ids.get("dead").toString()));
		this.responses.act(ENDPOINT + "bulk-actions/{bulk}", "proceed");
		assertThat(get("diagnoses/{dead}").has("erasure")).isTrue();
		prepare(Map.of("action", "abort", "type", "logging", "startedBy", Instant.now().toString()));
		startAndCopyJob();
		pauseAndResumeParts();
		overrideLimitsOfKeys();
		moveJobs();
	}

	private void moveJobs() {
		String path = ENDPOINT + "jobs/{keyed}";
		assertThat(this.responses.act(path, "change-priority", Map.of("priority", 70)).path("outcome").asString())
			.isEqualTo("priority-changed");
		for (String outcome : List.of("moved", "unchanged")) {
			assertThat(this.responses.act(path, "move", Map.of("toQueue", "other")).path("outcome").asString())
				.isEqualTo(outcome);
		}
		prepare(Map.of("action", "change-priority", "queue", "other", "priority", "80"));
		prepare(Map.of("action", "move", "queue", "other", "toQueue", "default"));
		assertThat(this.responses.act(ENDPOINT + "bulk-actions/{bulk}", "proceed").path("applied").asInt()).isOne();
	}

	private void overrideLimitsOfKeys() {
		String path = ENDPOINT + "key-limits/" + get("jobs/{keyed}").path("queue").asString();
		List<Map<String, String>> keys = List.of(Map.of("concurrencyKey", "other"),
				Map.of("keyOf", this.ids.get("keyed").toString()));
		for (Map<String, String> key : keys) {
			Map<String, String> override = new TreeMap<>(key);
			override.putAll(Map.of("concurrency", "1", "rateLimit", "5", "ratePeriod", "1m", "until", "2130-01-01"));
			this.responses.act(path, "override", override);
		}
		assertThat(this.responses.get(path + "?keyOf={keyed}").has("override")).isTrue();
		assertThat(get("key-overrides?size=1").has("next")).isTrue();
		keys.forEach((key) -> this.responses.act(path, "reset", key));
	}

	private void pauseAndResumeParts() {
		String path = ENDPOINT + "part-pauses/default";
		Map<String, String> part = Map.of("type", "logging", "concurrencyKey", "acme", "until", "2130-01-01");
		assertThat(this.responses.act(path, "pause", part).has("runningJobIds")).isTrue();
		this.responses.act(path, "pause", Map.of("type", "logging"));
		assertThat(get("part-pauses?size=1").has("next")).isTrue();
		assertThat(get("queue-usage").findValues("keyOf")).isNotEmpty();
		assertThat(get("queue-usage?size=1&nameContains=e").has("next")).isTrue();
		for (JsonNode pause : get("part-pauses").path("items")) {
			if (pause.path("queue").asString().equals("default")) {
				this.responses.act(path, "resume", Map.of("pauseId", pause.path("id").asString()));
			}
		}
		assertThat(get("key-queues").findValues("typesWithoutKey")).isNotEmpty();
		assertThat(get("type-queues/logging").path("items")).isNotEmpty();
		assertThat(get("diagnoses/{keyed}").has("concurrencyKey")).isTrue();
	}

	private void startAndCopyJob() {
		assertThat(get("new-jobs").path("items")).isNotEmpty();
		Map<String, String> request = Map.of("requestId", "first", "payload", "{\"percent\": 50}");
		String started = start(request, "created").path("jobId").asString();
		start(request, "repeated");
		this.ids.put("started", UUID.fromString(started));
		assertThat(get("new-jobs/startable?copyOf={started}").has("payload")).isTrue();
		start(Map.of("requestId", "copy", "copyOf", started, "onlyIfDeadLetter", "true"), "not-a-dead-letter");
	}

	private JsonNode start(Map<String, String> request, String outcome) {
		JsonNode response = this.responses.act(ENDPOINT + "new-jobs/startable", "start", request);
		assertThat(response.path("outcome").asString()).isEqualTo(outcome);
		return response;
	}

	Set<String> lines() {
		assertThat(this.responses.refused()).isEmpty();
		return this.responses.lines();
	}

	private void overrideLimits() {
		this.responses.act(ENDPOINT + "limits/default", "override",
				Map.of("concurrency", 9, "totalConcurrency", 1, "concurrencyPerKey", 1, "rateLimit", 100, "ratePeriod",
						"1s", "rateLimitPerKey", 10, "ratePeriodPerKey", "1s"));
		get("limits");
		get("limits/default");
		act("limits/default", "reset", "reset");
	}

	private void signal(String payload, String outcome) {
		Map<String, String> body = Map.of("signal", "decision", "payload", payload, "key", "one");
		assertThat(post("jobs/{approval}/signals", "signal", body).path("outcome").asString()).isEqualTo(outcome);
	}

	private void prepare(Map<String, String> body) {
		this.ids.put("bulk", UUID.fromString(post("bulk-actions", body.get("action"), body).path("id").asString()));
	}

	private void act(String path, String action, String outcome) {
		assertThat(this.responses.act(ENDPOINT + path, action).path("outcome").asString()).as(path).isEqualTo(outcome);
	}

	private JsonNode post(String path, String name, Map<String, String> body) {
		return this.responses.send("POST " + ENDPOINT + path + " " + name,
				this.responses.post(ENDPOINT + path).body(body));
	}

	private JsonNode get(String path) {
		return this.responses.get(ENDPOINT + path);
	}

}
