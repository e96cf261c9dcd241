package dev.workhorse.test;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.runtime.Workhorse;

/**
 * What an application does, and how that ends: the states of its jobs, then the notes of
 * their handlers.
 */
@SuppressWarnings("ImmutableEnumChecker") // the scripts have no state
enum Scenario {

	EVENT_BEFORE_THE_JOB("[waiting] []", (app) -> {
		app.emit("paid", "early");
		app.enqueue("await", "paid");
	}),

	EVENTS_AROUND_THE_JOB("[succeeded] [first]", (app) -> {
		app.emit("paid", "early");
		app.enqueue("await", "paid");
		app.emit("paid", "first");
		app.emit("paid", "second");
	}),

	EVENT_THAT_MADE_THE_JOB("[waiting] []", (app) -> app.emit("echo", "echo")),

	EVENT_EXPIRES_DURING_A_SLEEP("[waiting] [awake]", (app) -> {
		app.enqueue("sleep-await", "paid");
		app.emit("paid", "expired");
		app.pass(Duration.ofHours(60));
		app.pass(Duration.ofHours(12));
	}),

	EVENT_LATE_IN_A_SLEEP("[succeeded] [awake, kept]", (app) -> {
		app.enqueue("sleep-await", "paid");
		app.pass(Duration.ofHours(60));
		app.emit("paid", "kept");
		app.pass(Duration.ofHours(12));
	}),

	SLEEPING_JOB_HOLDS_ITS_ORDERED_KEY("[succeeded, succeeded, succeeded] [other key, first, second]", (app) -> {
		app.enqueue("nap", "first", ordered("a"));
		app.enqueue("note", "second", ordered("a").priority(9));
		app.enqueue("note", "other key", ordered("b"));
		app.pass(Duration.ofDays(3));
	}),

	RETRIED_JOB_HOLDS_ITS_ORDERED_KEY("[succeeded, succeeded] [retried, second]", (app) -> {
		app.enqueue("retry", null, ordered("a"));
		app.enqueue("note", "second", ordered("a"));
		app.pass(Duration.ofHours(1));
	}),

	USER_AND_REQUEST_OF_THE_CALLER("[succeeded] [user null, request null]", (app) -> app.enqueue("who", null)),

	DEFERRED_CONSTRAINT_WITH_AUTO_COMMIT("[failed DataIntegrityViolationException] []",
			(app) -> app.enqueue("dangle", null)),

	DEFERRED_CONSTRAINT_AT_THE_COMMIT("[failed DataIntegrityViolationException] []",
			(app) -> app.enqueue("defer", false)),

	DEFERRED_CONSTRAINT_MET_IN_TIME("[succeeded] [parent, child, audit]", (app) -> app.enqueue("defer", true)),

	REQUIRES_NEW_BEFORE_A_WRITE("[failed IllegalStateException] [audit]", (app) -> app.enqueue("audit", false)),

	REQUIRES_NEW_AFTER_A_WRITE("[failed IllegalStateException] [audit]", (app) -> app.enqueue("audit", true)),

	REQUIRES_NEW_AFTER_AN_ERROR("[failed DataIntegrityViolationException] [audit]",
			(app) -> app.enqueue("audit-error", null)),

	WRITE_IN_A_READ_ONLY_TRANSACTION("[failed UncategorizedSQLException] [allowed]",
			(app) -> app.enqueue("read-only", null)),

	TIMEOUT("[failed TimeoutException] []", (app) -> app.enqueue("hang", null)),

	CHILDREN("[succeeded, succeeded, succeeded] [child, child, parent]", (app) -> app.enqueue("parent", 2)),

	GROUP_AND_ITS_DEPENDENT("[succeeded, succeeded, succeeded] [member, callback, dependent]", (app) -> {
		UUID group = app.workhorse()
			.workflows()
			.enqueueGroup(new EnqueueRequest("note", "callback"), List.of(new EnqueueRequest("note", "member")))
			.jobId();
		app.enqueue("note", "dependent", EnqueueOptions.defaults().priority(9).after(group));
	}),

	KEPT_LOG("[succeeded, succeeded] [Imported]", (app) -> {
		UUID job = app.workhorse().queue().enqueue("import");
		app.enqueue("read-log", job, EnqueueOptions.defaults().after(job));
	}),

	FAILED_PREREQUISITE("[failed DataIntegrityViolationException, failed prerequisite-failed] []",
			(app) -> app.enqueue("note", "never",
					EnqueueOptions.defaults().after(app.workhorse().queue().enqueue("dangle")))),

	FAILURE_HANDLER_IN_THE_QUEUE_OF_ITS_TYPE("[failed IllegalStateException, succeeded] [undo charged in payments]",
			(app) -> app.enqueue("charge", new ScenarioHandlers.Charge(1))),

	MISSPELT_TYPE("[ready, succeeded] [right]", (app) -> {
		app.enqueue("ntoe", "wrong");
		app.enqueue("note", "right");
	}),

	MISSPELT_QUEUE("[ready, succeeded] [right]", (app) -> {
		app.enqueue("note", "wrong", EnqueueOptions.defaults().queue("defualt"));
		app.enqueue("note", "right");
	}),

	RATE_LIMIT("[succeeded, ready] [first]", (app) -> {
		app.enqueue("note", "first", EnqueueOptions.defaults().queue("slow"));
		app.enqueue("note", "second", EnqueueOptions.defaults().queue("slow"));
	});

	final String ending;

	final Consumer<Application> script;

	Scenario(String ending, Consumer<Application> script) {
		this.ending = ending;
		this.script = script;
	}

	private static EnqueueOptions ordered(String key) {
		return EnqueueOptions.defaults().queue("ledger").concurrencyKey(key);
	}

	record Application(Workhorse workhorse, Consumer<Duration> time) {

		void enqueue(String type, Object payload) {
			enqueue(type, payload, EnqueueOptions.defaults());
		}

		void enqueue(String type, Object payload, EnqueueOptions options) {
			this.workhorse.queue().enqueue(type, payload, options);
		}

		void emit(String event, String payload) {
			this.workhorse.conductor().emit(event, payload);
		}

		void pass(Duration duration) {
			this.time.accept(duration);
		}

	}

}
