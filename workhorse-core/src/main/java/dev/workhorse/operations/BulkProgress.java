package dev.workhorse.operations;

import java.util.List;
import java.util.UUID;

/**
 * The progress of a prepared {@link BulkAction}: how many jobs it has selected, and how
 * many of them it has handled. Do not implement this interface: later versions may add
 * methods.
 */
public interface BulkProgress {

	/**
	 * The id of the prepared action, which is valid on all nodes for a day.
	 * @return the id
	 */
	UUID id();

	/**
	 * The kind of action.
	 * @return the kind
	 */
	BulkAction.Kind kind();

	/**
	 * How many jobs were selected when the action was prepared. Jobs that match later are
	 * not added.
	 * @return the count
	 */
	long total();

	/**
	 * How many related jobs the action also affects, counted when it was prepared:
	 * children and dependents that end with the selected jobs, or relatives that are
	 * retried or erased with them.
	 * @return the count
	 */
	long relatives();

	/**
	 * Preview the side effects: the other jobs that the action will start or end. The
	 * next job of a concurrency key in an ordered queue is not included. If other jobs
	 * end before you proceed, the action may start or end more. To preview the effects
	 * for one job, prepare an action with {@link JobSearch#among}, and then discard the
	 * action.
	 * @return the consequences if the action was just prepared, and otherwise an empty
	 * list
	 */
	default List<Consequence> consequences() {
		return List.of();
	}

	/**
	 * How many of the selected jobs the action has been applied to.
	 * @return the count
	 */
	long applied();

	/**
	 * How many of the {@linkplain #applied() applied} jobs were running, so that a
	 * cancellation could only ask them to stop. These jobs may still succeed.
	 * @return the count; 0 for other actions
	 */
	default long askedToStop() {
		return 0;
	}

	/**
	 * How many of the selected jobs were left alone, because they were replaced or the
	 * action no longer applied to them. For a purge, the count includes jobs that a node
	 * had already claimed, but only prefetched. That node removes those jobs unless they
	 * have started.
	 * @return the count
	 */
	long skipped();

	/**
	 * Count the jobs that were found but not selected, because the action does not apply
	 * to them, such as sleeping jobs in a reschedule. The count covers only unfinished
	 * jobs if the action is for unfinished jobs, and only dead letters if it is for dead
	 * letters. If the search names job ids or a parent, it covers jobs in any state.
	 * @return the count if the action was just prepared, and otherwise 0; always 0 for an
	 * erasure
	 */
	default long ineligible() {
		return 0;
	}

	/**
	 * Name the recurring jobs that erasing the jobs' data leaves in place: those that
	 * match the search, and those that created the erased jobs. Remove these recurring
	 * jobs, or they will store the data again.
	 * @return the first 100 names from {@link Jobs#erase} or from preparing an erasure,
	 * and otherwise none
	 */
	default Excerpt<String> recurringJobs() {
		return new Excerpt<>(List.of(), false);
	}

	/**
	 * Count the jobs that an action which cannot be undone leaves out, because their text
	 * is only similar to the searched one. Examples are the jobs of {@code customer:77-2}
	 * in a search for {@code customer:77} and, for an erasure, jobs with the searched
	 * name inside Chinese text.
	 * @return the count from {@link Jobs#erase} or from preparing an action, and
	 * otherwise 0
	 */
	default long lookalikes() {
		return 0;
	}

	/**
	 * Return the ids of the {@link #lookalikes()}. Check these jobs, and use
	 * {@link JobSearch#among} to act on those that you did mean.
	 * @return the newest 100 ids from {@link Jobs#erase} or from preparing an action, and
	 * otherwise none
	 */
	default Excerpt<UUID> lookalikeJobs() {
		return new Excerpt<>(List.of(), false);
	}

	/**
	 * List the keys, such as idempotency keys, that stay reserved by jobs whose data is
	 * erased. After the erasure, a request with one of these keys creates no job. Release
	 * any key that requests for other people also use.
	 * @return the first 100 keys from {@link Jobs#erase} or from preparing an erasure,
	 * with idempotency keys last, and otherwise none
	 */
	default Excerpt<HeldKey> heldKeys() {
		return new Excerpt<>(List.of(), false);
	}

	/**
	 * Return a few of the jobs whose data the action will erase, to check before you
	 * proceed.
	 * @return up to three ids from {@link Jobs#erase} or from preparing an erasure, and
	 * otherwise none
	 */
	default List<UUID> examples() {
		return List.of();
	}

	/**
	 * Whether all selected jobs have been handled.
	 * @return true if nothing is left to do
	 */
	default boolean isDone() {
		return applied() + skipped() >= total();
	}

}
