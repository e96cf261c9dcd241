package dev.workhorse.internal.operations.start;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.internal.api.JobField;
import dev.workhorse.internal.job.RunOptions;
import dev.workhorse.internal.operations.start.StartResult.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * The job that an operator copies.
 *
 * @param id its id
 * @param inheritance the values that its copy takes
 * @param concurrencyKeyWasOption whether its request named the concurrency key
 * @param failed whether it has failed permanently
 * @param dismissed whether an operator has dismissed it
 * @param successor the job that has taken over its work after its failure: a newer job,
 * or one created to run it again (a redrive)
 * @param obstacle why it cannot be run again, such as {@code erased}, if there is a
 * reason; from the SQL function {@code recovery_obstacle}
 * @param keyHash the hash of the key that it holds, if any
 */
@SuppressWarnings("ArrayRecordComponent")
record Original(UUID id, Inheritance inheritance, boolean concurrencyKeyWasOption, boolean failed, boolean dismissed,
		@Nullable UUID successor, @Nullable String obstacle, byte @Nullable [] keyHash) {

	static Original read(ResultSet row, int index) throws SQLException {
		return new Original(row.getObject("id", UUID.class), Inheritance.read(row),
				RunOptions.parse(row.getString("options")).isGiven(JobField.CONCURRENCY_KEY), row.getBoolean("failed"),
				row.getBoolean("dismissed"), row.getObject("successor_id", UUID.class), row.getString("obstacle"),
				row.getBytes("key_hash"));
	}

	/**
	 * Add the options for a copy. A concurrency key that was no option does not become
	 * one, or it could not be edited in a copy of the copy.
	 */
	EnqueueOptions.Schedulable addOptionsTo(EnqueueOptions.Schedulable options, boolean keepOptions) {
		EnqueueOptions.Schedulable copied = this.inheritance.addTo(options, keepOptions);
		String key = this.inheritance.concurrencyKey();
		return (key != null && this.concurrencyKeyWasOption) ? copied.concurrencyKey(key) : copied;
	}

	/**
	 * Return why this job cannot be copied now, or {@code null} if it can.
	 */
	@Nullable StartResult findRefusal(boolean onlyIfDeadLetter) {
		if (this.successor != null) {
			return new StartResult(Outcome.NEWER_JOB, this.successor);
		}
		if (onlyIfDeadLetter && (!this.failed || this.dismissed)) {
			return new StartResult(Outcome.NOT_A_DEAD_LETTER, null);
		}
		return (Outcome.FAILURE_JOB_OPEN.label().equals(this.obstacle))
				? new StartResult(Outcome.FAILURE_JOB_OPEN, null) : null;
	}

}
