package dev.workhorse.operations;

import java.util.UUID;

import dev.workhorse.WorkhorseException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a job cannot be retried or redriven: it has not failed, is no longer
 * stored, a newer job has taken its place, or there is another {@link #obstacle()
 * obstacle}.
 */
public class NotADeadLetterException extends WorkhorseException {

	/** The newer job that has replaced the job, if any. */
	private final @Nullable UUID newerJob;

	/**
	 * Why the dead letter cannot run again; {@code null} if the job is not a dead letter,
	 * or a newer job has replaced it.
	 */
	private final @Nullable RecoveryObstacle obstacle;

	/**
	 * Create the exception for a job that has not failed, or is no longer stored.
	 * @param jobId the job
	 */
	public NotADeadLetterException(UUID jobId) {
		super(("Job %s is not a dead letter: it has not failed, or retention has removed it; "
				+ "check its state with Jobs.find")
			.formatted(jobId));
		this.newerJob = null;
		this.obstacle = null;
	}

	/**
	 * Create the exception for a job whose key a newer job has taken.
	 * @param jobId the job
	 * @param newerJob the newer job
	 */
	public NotADeadLetterException(UUID jobId, UUID newerJob) {
		super(("Job %s cannot run again: the newer job %s has taken over its work; "
				+ "retry that one if it has failed")
			.formatted(jobId, newerJob));
		this.newerJob = newerJob;
		this.obstacle = null;
	}

	/**
	 * Create the exception for a dead letter that cannot be recovered.
	 * @param obstacle the reason
	 * @param jobId the job
	 */
	public NotADeadLetterException(RecoveryObstacle obstacle, UUID jobId) {
		super("Job %s cannot run again: %s".formatted(jobId, obstacle.advice()));
		this.newerJob = null;
		this.obstacle = obstacle;
	}

	/**
	 * Return what prevents the recovery of the dead letter.
	 * @return the obstacle, or {@code null} if the job is not a dead letter or was
	 * replaced
	 */
	public @Nullable RecoveryObstacle obstacle() {
		return this.obstacle;
	}

	/**
	 * The newer job that has replaced the job which you tried to run again.
	 * @return the job, {@code null} for none
	 */
	public @Nullable UUID newerJob() {
		return this.newerJob;
	}

}
