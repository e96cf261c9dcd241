package dev.workhorse.internal.operations.bulk;

import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.transaction.Session;
import dev.workhorse.operations.Audit;

/**
 * Applies one kind of bulk action to a slice of jobs. {@code bulk_action_applies} says
 * which jobs are eligible, and {@link BulkEngine} does the rest.
 */
interface BulkOperation {

	Effect effect();

	/**
	 * Change the eligible jobs of a slice. They are locked, unless the effect
	 * {@linkplain Effect#locksRelatives locks relatives}.
	 */
	Changes apply(Session session, Slice slice);

	/**
	 * List the dead letters that change together with the given ones, which it may
	 * include.
	 */
	default List<UUID> relatives(SchemaJdbc jdbc, List<UUID> jobIds) {
		return List.of();
	}

	/**
	 * Decides which jobs an operation reads, in which order it takes them, and how it
	 * locks them.
	 */
	enum Effect {

		/** Changes live jobs, in the order of their queue. */
		MOVES,

		/** Ends live jobs, each before the jobs that it waits for. */
		ENDS,

		/** Like {@link #ENDS}, and deletes their rows. */
		DELETES,

		/** Changes dead letters, oldest first, and each after its prerequisites. */
		RECOVERS,

		/** Like {@link #ENDS}, and reaches finished jobs too. */
		ERASES;

		boolean removes() {
			return this == ENDS || this == DELETES || this == ERASES;
		}

		/**
		 * Whether the operation locks its jobs itself, because only it knows their
		 * relatives.
		 */
		boolean locksRelatives() {
			return this == RECOVERS || this == ERASES;
		}

	}

	/**
	 * The next jobs of an action.
	 *
	 * @param action the action
	 * @param jobs the jobs that are still eligible, in order
	 * @param requestId makes a retry or a redrive safe to repeat
	 * @param audit the actor and the reason
	 */
	record Slice(PreparedAction action, List<RankedJob> jobs, String requestId, Audit audit) {

		List<UUID> ids() {
			return this.jobs.stream().map(RankedJob::id).toList();
		}

	}

	/**
	 * A selected job.
	 *
	 * @param id the job
	 * @param rank orders it among all selected jobs as their queue does
	 */
	record RankedJob(UUID id, long rank) {
	}

	/**
	 * The outcome of a slice.
	 *
	 * @param applied how many of its jobs count as applied, now or with a relative
	 * @param changed the number for methods such as {@code purge} to return
	 * @param askedToStop how many of the applied jobs keep running for now
	 * @param announcement wakes the workers after the commit
	 */
	record Changes(int applied, int changed, int askedToStop, Runnable announcement) {

		Changes(int applied, int changed, Runnable announcement) {
			this(applied, changed, 0, announcement);
		}

		Changes(int applied, int changed) {
			this(applied, changed, () -> {
			});
		}

		static Changes of(int jobs) {
			return new Changes(jobs, jobs);
		}

	}

}
