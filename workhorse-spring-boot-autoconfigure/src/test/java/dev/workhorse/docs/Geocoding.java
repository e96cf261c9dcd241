package dev.workhorse.docs;

import java.time.Duration;
import java.time.Instant;

import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.QueuePart;
import org.jspecify.annotations.Nullable;

/**
 * The planned pause of {@code docs/learning/limits.md}.
 */
class Geocoding {

	private final Jobs jobs;

	volatile @Nullable Instant quotaReturnsAt;

	Geocoding(Jobs jobs) {
		this.jobs = jobs;
	}

	// tag::quota[]
	@JobHandler("address.geocode")
	void geocode(JobContext job) {
		Instant until = quotaUsedUpUntil(); // such as midnight, or null
		if (until != null) {
			Audit audit = new Audit("application", "The daily quota is used up");
			this.jobs.partPauses().pause(QueuePart.ofType(job.queue(), job.type()), until, audit);
			throw RetryLaterException.withoutAttempt(audit.reason(), Duration.ZERO);
		}
		// call the provider
	}
	// end::quota[]

	private @Nullable Instant quotaUsedUpUntil() {
		return this.quotaReturnsAt;
	}

}
