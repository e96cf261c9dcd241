package dev.workhorse.docs.plans;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.KeyLimit;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/**
 * The plans of {@code docs/learning/tenants.md}.
 */
class Plans {

	private final Queue queue;

	private final Jobs jobs;

	private final JdbcTemplate jdbc;

	Plans(Queue queue, Jobs jobs, JdbcTemplate jdbc) {
		this.queue = queue;
		this.jobs = jobs;
		this.jdbc = jdbc;
	}

	// tag::change[]
	@Transactional
	void change(String tenant, Plan plan, Audit audit) {
		this.jdbc.update("update account set plan = ? where tenant = ?", plan.name(), tenant);
		KeyLimit limit = switch (plan) {
			case FREE -> KeyLimit.none(); // the queue's limits per key apply
			case PRO -> KeyLimit.none().withConcurrency(5).withRate(1_000, Duration.ofDays(1));
		};
		this.jobs.keyLimits().set("exports", tenant, limit, audit);
	}
	// end::change[]

	// tag::share[]
	UUID export(String tenant, long exportId) {
		int priority = (planOf(tenant) == Plan.PRO) ? 10 : 0;
		return this.queue.enqueue(new Export(tenant, exportId), EnqueueOptions.defaults().priority(priority));
	}
	// end::share[]

	void slowDown(String tenant, Instant until, Audit audit) {
		// tag::override[]
		this.jobs.keyLimits().override("exports", tenant, KeyLimit.none().withConcurrency(1), until, audit);
		// end::override[]
	}

	Plan planOf(String tenant) {
		return this.jdbc.queryForList("select plan from account where tenant = ?", String.class, tenant)
			.stream()
			.map(Plan::valueOf)
			.findFirst()
			.orElse(Plan.FREE);
	}

	enum Plan {

		FREE, PRO

	}

	@JobType(value = "export.write", queue = "exports")
	record Export(@ConcurrencyKey @JobKey String tenant, @JobKey long exportId) {
	}

}
