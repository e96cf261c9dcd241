package dev.workhorse.internal.durable;

import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * The facts about an attempt that its steps depend on.
 *
 * @param lease the attempt's lease, which the database checks at every write
 * @param type the job type
 * @param depth how many ancestors the job has
 * @param deadLetterId the dead letter whose failure handler this job runs, {@code null}
 * for any other job
 * @param resumed whether the attempt continues after a wait
 * @param transactional whether Workhorse runs the handler in a transaction
 * @param inBatch whether the handler is called with a batch of jobs
 */
public record StepScope(Lease lease, String type, int depth, @Nullable UUID deadLetterId, boolean resumed,
		boolean transactional, boolean inBatch) {
}
