package dev.workhorse.test;

import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;

import dev.workhorse.internal.api.PayloadType;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.payload.PayloadCodec;
import org.assertj.core.api.AbstractAssert;

/**
 * Assertions on the jobs of a test, whether or not they have run. Begin with
 * {@code assertThat(jobs)}, where {@code jobs} is the {@link JobTester}.
 */
public final class JobsAssert extends AbstractAssert<JobsAssert, JobTester> {

	private final OperatorJobs jobs;

	private final PayloadCodec codec;

	private final KeyOwners keyOwners;

	JobsAssert(JobTester tester, OperatorJobs jobs, PayloadCodec codec, KeyOwners keyOwners) {
		super(tester, JobsAssert.class);
		this.jobs = jobs;
		this.codec = codec;
		this.keyOwners = keyOwners;
	}

	/**
	 * Verify that a job with this payload class exists.
	 * @param payloadType a class with a {@link dev.workhorse.JobType}
	 * @return assertions about the jobs of that type
	 */
	public EnqueuedJobsAssert hasEnqueued(Class<?> payloadType) {
		return hasEnqueued(PayloadType.of(payloadType).requireJobType());
	}

	/**
	 * Verify that a job of this type exists.
	 * @param type the job type
	 * @return assertions about the jobs of that type
	 */
	public EnqueuedJobsAssert hasEnqueued(String type) {
		return assertAnyMatches("a job '%s'".formatted(type), (job) -> job.type().equals(type));
	}

	/**
	 * Verify that a job with this payload class is a dead letter.
	 * @param payloadType a class with a {@link dev.workhorse.JobType}
	 * @return assertions about the failed jobs of that type
	 */
	public EnqueuedJobsAssert hasFailed(Class<?> payloadType) {
		return hasFailed(PayloadType.of(payloadType).requireJobType());
	}

	/**
	 * Verify that a job of this type is a dead letter.
	 * @param type the job type
	 * @return assertions about the failed jobs of that type
	 */
	public EnqueuedJobsAssert hasFailed(String type) {
		return assertAnyMatches("a failed job '%s'".formatted(type),
				(job) -> job.type().equals(type) && job.state() == JobState.FAILED);
	}

	private EnqueuedJobsAssert assertAnyMatches(String expected, Predicate<JobDetails> condition) {
		List<JobDetails> all = StoredJobs.read(this.jobs);
		List<JobDetails> found = all.stream().filter(condition).toList();
		if (found.isEmpty()) {
			throw failure("%nExpected %s, but there is none. Enqueued:%n%s", expected, StoredJobs.describe(all));
		}
		return new EnqueuedJobsAssert(this, expected, found);
	}

	/**
	 * Verify that no job with this payload class exists.
	 * @param payloadType a class with a {@link dev.workhorse.JobType}
	 * @return this assertion
	 */
	public JobsAssert hasNotEnqueued(Class<?> payloadType) {
		return hasNotEnqueued(PayloadType.of(payloadType).requireJobType());
	}

	/**
	 * Verify that no job of this type exists.
	 * @param type the job type
	 * @return this assertion
	 */
	public JobsAssert hasNotEnqueued(String type) {
		return assertNoneMatches("no job '%s'".formatted(type), (job) -> job.type().equals(type));
	}

	/**
	 * Verify that no job exists.
	 * @return this assertion
	 */
	public JobsAssert hasEnqueuedNothing() {
		return assertNoneMatches("no job", (job) -> true);
	}

	private JobsAssert assertNoneMatches(String expected, Predicate<JobDetails> condition) {
		List<JobDetails> found = StoredJobs.read(this.jobs).stream().filter(condition).toList();
		if (!found.isEmpty()) {
			throw failure("%nExpected %s, but enqueued:%n%s", expected, StoredJobs.describe(found));
		}
		return this;
	}

	boolean holdsKey(UUID jobId, String key) {
		return this.jobs.holdsKey(jobId, key)
				|| this.keyOwners.of(key).stream().anyMatch((owner) -> this.jobs.holdsKey(jobId, key, owner));
	}

	PayloadCodec codec() {
		return this.codec;
	}

	JobTester tester() {
		return this.actual;
	}

}
