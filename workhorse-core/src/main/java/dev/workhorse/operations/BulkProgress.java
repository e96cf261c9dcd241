package dev.workhorse.operations;

import java.util.List;
import java.util.UUID;

/**
 * The count and the progress of a prepared {@link BulkAction}. Do not implement this
 * interface: later versions may add methods.
 */
public interface BulkProgress {

	/**
	 * Identifies the prepared action on all nodes, for a day.
	 * @return the id
	 */
	UUID id();

	/**
	 * The kind of action.
	 * @return the kind
	 */
	BulkAction.Kind kind();

	/**
	 * How many jobs were selected. No job joins them later.
	 * @return the count
	 */
	long total();

	/**
	 * How many other jobs were bound to the selected ones at the time of the count:
	 * children and dependents that end with them, or relatives that are retried or erased
	 * with them.
	 * @return the count
	 */
	long relatives();

	/**
	 * Return what else the action will start or end, except the next job of an ordered
	 * key. If other jobs end before you proceed, it may start or end more. To ask about
	 * one job, prepare an action with {@link JobSearch#among}, and discard it.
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
	 * How many of the {@linkplain #applied() applied} jobs a cancellation has only asked
	 * to stop, because they were running. They may still succeed.
	 * @return the count; 0 for other actions
	 */
	default long askedToStop() {
		return 0;
	}

	/**
	 * How many of the selected jobs were left alone, because they were replaced or the
	 * action no longer applied to them. A purge also counts jobs here that a node had
	 * claimed ahead, which that node removes unless they have begun.
	 * @return the count
	 */
	long skipped();

	/**
	 * Count the jobs that were found but not selected, because the action does not apply
	 * to them, such as sleeping jobs in a reschedule. Unless the search names ids or a
	 * parent, an action on live jobs counts only live jobs, and an action on dead letters
	 * only dead letters.
	 * @return the count if the action was just prepared, and otherwise 0; always 0 for an
	 * erasure
	 */
	default long ineligible() {
		return 0;
	}

	/**
	 * Name the recurring jobs that an erasure leaves in place: those that match its
	 * search, and those that made its jobs. Remove them, or they store the data again.
	 * @return the first 100 names from {@link Jobs#erase} or from preparing an erasure,
	 * and otherwise none
	 */
	default Excerpt<String> recurringJobs() {
		return new Excerpt<>(List.of(), false);
	}

	/**
	 * Count the jobs that may have the text of an erasure, and that keep their data, such
	 * as those of {@code customer:77-2} for {@code customer:77}, or those with a name
	 * inside Chinese text.
	 * @return the count from {@link Jobs#erase} or from preparing an erasure, and
	 * otherwise 0
	 */
	default long lookalikes() {
		return 0;
	}

	/**
	 * Name the {@link #lookalikes()}. Check them, and erase the person's with
	 * {@link JobSearch#among}.
	 * @return the newest 100 ids from {@link Jobs#erase} or from preparing an erasure,
	 * and otherwise none
	 */
	default Excerpt<UUID> lookalikeJobs() {
		return new Excerpt<>(List.of(), false);
	}

	/**
	 * List the keys under which requests store nothing after an erasure. Free those that
	 * other people's requests share.
	 * @return the first 100 keys from {@link Jobs#erase} or from preparing an erasure,
	 * with idempotency keys last, and otherwise none
	 */
	default Excerpt<HeldKey> heldKeys() {
		return new Excerpt<>(List.of(), false);
	}

	/**
	 * Return a few of the jobs that an erasure has selected, to check before you proceed.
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
