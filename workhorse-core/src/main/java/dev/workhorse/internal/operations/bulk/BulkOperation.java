package dev.workhorse.internal.operations.bulk;

import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.transaction.Session;
import dev.workhorse.operations.Audit;

/**
 * Applies one kind of bulk action to a slice of jobs, which is the part of the selection
 * that one transaction handles. The SQL function {@code bulk_action_applies} decides
 * which jobs are eligible, and {@link BulkEngine} selects, orders and locks them.
 */
interface BulkOperation {

	/**
	 * Return the category of this operation, such as ending or deleting jobs.
	 */
	Effect effect();

	/**
	 * While jobs are counted, sort out those that only this operation knows to be
	 * ineligible.
	 */
	default Screening screen(SchemaJdbc jdbc, PreparedAction action, List<UUID> jobIds) {
		return new Screening(jobIds, List.of());
	}

	/**
	 * Try to lock jobs whose handlers may hold these locks themselves.
	 * @return whether all that the operation needs is locked; if not, nothing is, and the
	 * caller waits for the jobs as usual
	 */
	default boolean lockPastHandlers(Session session, PreparedAction action, List<UUID> jobIds) {
		return false;
	}

	/**
	 * Change the eligible jobs of one transaction (a slice). The caller has locked them,
	 * unless the operation {@linkplain Effect#locksRelatives locks its jobs itself}.
	 */
	Changes apply(Session session, Slice slice);

	/**
	 * List the other dead letters that this operation changes together with the given
	 * ones. The result may include the given ones.
	 */
	default List<UUID> relatedDeadLetters(SchemaJdbc jdbc, List<UUID> jobIds) {
		return List.of();
	}

	/**
	 * The category of an operation, which determines the jobs that it reads, their order,
	 * and how they are locked.
	 */
	enum Effect {

		/**
		 * The operation changes unfinished jobs without ending them, as rescheduling
		 * does. It processes them in queue order.
		 */
		MOVES,

		/**
		 * The operation ends unfinished jobs, as cancelling does. It processes each job
		 * before the jobs that it waits for.
		 */
		ENDS,

		/**
		 * Ends live jobs like {@link #ENDS}, and also deletes their rows.
		 */
		DELETES,

		/**
		 * The operation acts on dead letters, as a retry does. It processes the oldest
		 * first, and each job after its prerequisites.
		 */
		RECOVERS,

		/**
		 * Ends live jobs like {@link #ENDS}, and erases the data of live and finished
		 * jobs.
		 */
		ERASES;

		boolean removes() {
			return this == ENDS || this == DELETES || this == ERASES;
		}

		/**
		 * Whether the operation locks its jobs itself, because only it knows which
		 * related jobs, such as parents and children, must be locked with them.
		 */
		boolean locksRelatives() {
			return this == RECOVERS || this == ERASES;
		}

	}

	/**
	 * The result of {@link #screen}.
	 *
	 * @param passed the jobs that may be selected
	 * @param leftOut the others, by reason
	 */
	record Screening(List<UUID> passed, List<CountedConsequence> leftOut) {
	}

	/**
	 * The jobs that a bulk action changes in one transaction.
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
	 * @param rank the job's position in queue order among all selected jobs
	 */
	record RankedJob(UUID id, long rank) {
	}

	/**
	 * The result of applying a bulk action to the jobs of one transaction (a slice).
	 *
	 * @param applied how many jobs of the slice count as applied, including those changed
	 * earlier together with a related job, such as their parent
	 * @param changed the count of changed jobs that API methods such as {@code purge}
	 * return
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
