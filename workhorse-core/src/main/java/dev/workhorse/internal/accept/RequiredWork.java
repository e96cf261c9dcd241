package dev.workhorse.internal.accept;

import dev.workhorse.EnqueueKey;
import dev.workhorse.internal.api.JobField;
import dev.workhorse.internal.job.JobDefinition;
import dev.workhorse.observation.RequestMode;
import org.jspecify.annotations.Nullable;

/**
 * The work that the job of a request's key must be for. A request never replaces a job
 * that is for other work, waits behind it, or is dropped for it; it is a conflict
 * instead. {@code is-other-work.part.sql} checks this for stored jobs.
 *
 * @param concurrencyKey the request's concurrency key from its payload or the resolver,
 * {@code null} if it has none or sets it as an option, which replaces the stored one
 * @param type the request's job type, {@code null} if job types may share its key
 */
record RequiredWork(@Nullable String concurrencyKey, @Nullable String type) {

	static final RequiredWork ANY = new RequiredWork(null, null);

	/**
	 * Return what a request requires. Job types share a key in a scope that the
	 * application has named, and in a debounce without follow-up.
	 */
	static RequiredWork of(JobDefinition job, RequestKey key) {
		boolean sharedByTypes = !EnqueueKey.DEFAULT_SCOPE.equals(key.scope())
				|| (key.mode() == RequestMode.DEBOUNCE && !key.followUp());
		return new RequiredWork((job.options().isGiven(JobField.CONCURRENCY_KEY)) ? null : job.concurrencyKey(),
				(sharedByTypes) ? null : job.type());
	}

	/**
	 * Return the field that shows that a job is for other work, or {@code null} if it is
	 * not.
	 */
	@Nullable JobField unmetBy(JobDefinition job) {
		if (differ(this.type, job.type())) {
			return JobField.TYPE;
		}
		return (differ(this.concurrencyKey, job.concurrencyKey())) ? JobField.CONCURRENCY_KEY : null;
	}

	private static boolean differ(@Nullable String required, @Nullable String found) {
		return required != null && found != null && !required.equals(found);
	}

	/**
	 * Add the requirements of a later request of the same batch and key, because one
	 * request goes to the database for both.
	 * @param job the definition of the earlier request
	 */
	RequiredWork followedBy(RequiredWork later, JobDefinition job) {
		boolean open = this.concurrencyKey == null && job.concurrencyKey() == null;
		return new RequiredWork((open) ? later.concurrencyKey : this.concurrencyKey,
				(this.type != null) ? this.type : later.type);
	}

}
