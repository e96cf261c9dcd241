package dev.workhorse.docs;

import java.time.Duration;
import java.time.Instant;

import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.PartPause;
import dev.workhorse.operations.PartPauses;
import dev.workhorse.operations.QueuePart;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

// tag::service[]
@Service
class Suspensions {

	// a pause without an end would raise the alert WorkhorsePauseForgotten
	private static final Instant FAR_FUTURE = Instant.parse("2100-01-01T00:00:00Z");

	private static final Audit AUDIT = new Audit("application", "Suspension of a tenant");

	private final JdbcTemplate jdbc;

	private final PartPauses pauses;

	Suspensions(JdbcTemplate jdbc, Jobs jobs) {
		this.jdbc = jdbc;
		this.pauses = jobs.partPauses();
	}

	void suspend(String tenant) {
		this.jdbc.update("insert into public.suspension (tenant) values (?) on conflict do nothing", tenant);
	}

	@Transactional
	void reinstate(String tenant) {
		this.jdbc.update("delete from public.suspension where tenant = ?", tenant);
		for (PartPause pause : this.pauses.list()) {
			if (tenant.equals(pause.part().concurrencyKey())) {
				this.pauses.resume(pause.part(), AUDIT);
			}
		}
	}

	@Transactional(noRollbackFor = RetryLaterException.class)
	void postponeIfSuspended(JobContext job) {
		String tenant = job.concurrencyKey();
		// the lock makes reinstate wait, so that it finds the pause below
		String find = "select tenant from public.suspension where tenant = ? for share";
		if (tenant == null || this.jdbc.queryForList(find, tenant).isEmpty()) {
			return;
		}
		try {
			this.pauses.pause(QueuePart.ofKey(job.queue(), tenant), FAR_FUTURE, AUDIT);
		}
		catch (IllegalStateException refused) { // such as beyond 1,000 pauses
			throw RetryLaterException.withoutAttempt(refused.getMessage(), Duration.ofMinutes(5));
		}
		throw RetryLaterException.withoutAttempt("The tenant is suspended", Duration.ZERO);
	}

}
// end::service[]
