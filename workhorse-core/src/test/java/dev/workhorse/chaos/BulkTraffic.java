package dev.workhorse.chaos;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.QueueLimits;
import dev.workhorse.runtime.WorkhorseBuilder;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Operators cancel, reschedule and run jobs in bulk, and override some limits of the
 * queue while another must keep holding.
 */
final class BulkTraffic implements Traffic {

	private static final String KIND = "bulk";

	private static final Audit AUDIT = new Audit("chaos", "night shift");

	private static final JobFilter JOBS = JobFilter.all().inQueue(KIND);

	private static final int MAX_TOTAL = 2;

	private static final String WRONGLY_CANCELLED = """
			select format('%s is %s', job.id, state)
			from workhorse.job
			join workhorse.job_outcome on job_id = job.id
			where type = ? and state = 'cancelled' and not 'wrong' = any (tags) and concurrency_key <> 'acme'
			""";

	/**
	 * A fault can leave the actions of other traffic behind, which give other reasons.
	 */
	private static final String MISCOUNTED = """
			select format('%s %s: %s of %s applied, %s skipped, %s audited', kind, id, applied, total, skipped, audited)
			from workhorse.bulk_action as action,
			  lateral (
			    select count(*) as audited from workhorse.job_event where details ->> 'reason' = action.id::text
			  ) as events
			where total <> applied + skipped + (select count(*) from workhorse.bulk_action_job where action_id = action.id)
			  or (kind in ('run-now', 'reschedule') and audited <> applied)
			""";

	@Override
	public void configure(WorkhorseBuilder node) {
		node.workOn(KIND, 3).limitTotal(KIND, MAX_TOTAL);
	}

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(node.handler(KIND, (work, job) -> node.runFor(Duration.ofMillis(5), work, job)));
	}

	@Override
	public void call(Caller caller) {
		if (caller.chance(70)) {
			EnqueueOptions options = EnqueueOptions.defaults()
				.queue(KIND)
				.tags(caller.chance(50) ? "wrong" : "right")
				.concurrencyKey(caller.chance(25) ? "acme" : "Acme")
				.delay(Duration.ofMillis(1 + caller.random().nextInt(1000)));
			caller.ask(KIND, Caller.fresh(KIND),
					(work) -> Answer.of(caller.queue().enqueueWithResult(KIND, work, options)));
		}
		else {
			caller.maintain(KIND, () -> operate(caller, caller.random().nextInt(6)));
		}
	}

	private static void operate(Caller caller, int choice) {
		Jobs jobs = caller.jobs();
		switch (choice) {
			case 0 -> apply(caller, BulkAction.cancel(), JobSearch.of(JOBS.tagged("wrong")));
			case 1 -> apply(caller, BulkAction.runNow(), JobSearch.of(JOBS));
			case 2 -> postpone(caller);
			case 3 -> jobs.overrideLimits(KIND,
					QueueLimits.none().withConcurrency(1).withRate(20, Duration.ofMillis(100)), AUDIT);
			case 4 -> apply(caller, BulkAction.cancel(), JobSearch.of(JOBS).withConcurrencyKey("acme"));
			default -> jobs.resetLimits(KIND, AUDIT);
		}
	}

	private static void postpone(Caller caller) {
		try {
			apply(caller, BulkAction.rescheduleTo(Instant.now().plusSeconds(1)), JobSearch.of(JOBS));
		}
		catch (InvalidRequestException ex) {
			// an outage has outlasted the delay
			assertThat(ex.field()).isEqualTo("runAt");
		}
	}

	private static void apply(Caller caller, BulkAction action, JobSearch search) {
		UUID id = caller.count(action, search).id();
		caller.jobs().completeBulk(id, new Audit("chaos", id.toString()));
	}

	@Override
	public void check(Evidence evidence) {
		evidence.checkRequestsThatMayFail(KIND);
		evidence.check("a bulk action stays within its filter", WRONGLY_CANCELLED, KIND);
		evidence.check("a bulk action handles and audits each counted job once", MISCOUNTED);
		Timeline.checkHandlers(evidence, KIND, "queue", MAX_TOTAL);
	}

}
