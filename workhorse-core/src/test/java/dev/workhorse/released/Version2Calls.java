package dev.workhorse.released;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.QueueLimits;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;

/**
 * How releases of schema version 2 and later fill their dumps. This class is compiled
 * against those releases by {@code .ci/compatibility/write-dumps}.
 */
final class Version2Calls {

	private static final Audit AUDIT = new Audit("operator", "test");

	private Version2Calls() {
	}

	static WorkhorseBuilder configure(WorkhorseBuilder builder) {
		Version2Handlers.addTo(builder, "release", new Semaphore(0)::acquireUninterruptibly);
		return builder.workOn("ordered", 2).ordered("ordered").limitRatePerKey("limited", 50, Duration.ofHours(1));
	}

	static void work(Workhorse node) {
		node.queue().enqueue("sleeping", "ahead", EnqueueOptions.defaults().queue("ordered").concurrencyKey("a"));
		node.conductor().invoke("long", "outdated", InvokeOptions.latest("latest"));
		Debounce followed = Debounce.reset("followed", StoredRequests.HOUR);
		node.jobs().runNow(node.queue().enqueue("long", "followed", EnqueueOptions.debounce(followed)), AUDIT);
		Version2Requests.started().sendTo(node);
	}

	static Map<String, UUID> accept(Workhorse node, Function<String, UUID> jobs) {
		Map<String, UUID> answers = Version2Requests.started().sendTo(node);
		// Before the cancellation, so that a dependent is left to be released.
		answers.putAll(Version2Requests.accepted(jobs).sendTo(node));
		node.jobs().pause("paused", AUDIT);
		node.jobs().cancel(jobs.apply("cancelled-parent"), AUDIT);
		UUID redrive = node.jobs().redrive(jobs.apply("redriven"), "again", AUDIT).jobId();
		node.recurringJobs().put("hourly", "echo", "hourly", Recurrence.cron("@hourly"));
		answers.putAll(Version1Requests.accepted().sendTo(node));
		answers.put("redrive", redrive);
		operate(node, answers);
		return answers;
	}

	private static void operate(Workhorse node, Map<String, UUID> answers) {
		Version2Requests.signal(node, answers.get("signalled"), "yes");
		Version2Requests.signal(node, answers.get("signalled-early"), "yes");
		Jobs jobs = node.jobs();
		jobs.retry(answers.get("retried"), "once", AUDIT);
		jobs.dismiss(answers.get("dismissed"), AUDIT);
		QueueLimits limits = QueueLimits.none().withTotalConcurrency(1).withRate(200, StoredRequests.HOUR);
		jobs.overrideLimits("limited", limits, AUDIT);
		jobs.prepareBulk(BulkAction.runNow(), JobSearch.all().among(List.of(answers.get("selected"))));
	}

}
