package dev.workhorse.internal.worker.claim;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

import dev.workhorse.internal.worker.scan.ScanOverlap;

/**
 * Remembers where in a queue the last claims stopped, so that the next claim need not
 * read from the start. There is one cursor for each priority that this node has claimed.
 * Other priorities are read from their start, so a job of a new priority is found at
 * once. Used by the dispatcher's thread only.
 */
final class QueueCursors {

	/**
	 * The cursor of each priority, keyed by the negated priority. The default priority
	 * always has one.
	 */
	private final NavigableMap<Integer, ClaimCursor> cursorsByRank = new TreeMap<>();

	QueueCursors() {
		addCursorIfAbsent(0);
	}

	/**
	 * Return the positions from which the next claim reads the queue, after moving back
	 * any cursor that is past the given time.
	 * @param since the claim must see all jobs that became due at or after this time
	 * @return the positions, in the order of claims
	 */
	List<ClaimCursor> rewindTo(Instant since) {
		this.cursorsByRank
			.replaceAll((rank, cursor) -> (cursor.runAt().isBefore(since)) ? cursor : ClaimCursor.before(rank, since));
		List<ClaimCursor> after = new ArrayList<>(ClaimRequest.FROM_START);
		this.cursorsByRank.values()
			.stream()
			.filter((cursor) -> !cursor.runAt().equals(ScanOverlap.START))
			.forEach(after::add);
		return after;
	}

	/**
	 * Move past the jobs that a claim has read. The claim must have left out no job that
	 * this node handles.
	 * @param claimed the positions of its jobs, in their order
	 * @param full whether it stopped because it had enough jobs
	 */
	void advance(List<ClaimCursor> claimed, boolean full) {
		claimed.forEach((position) -> addCursorIfAbsent(position.rank()));
		NavigableMap<Integer, ClaimCursor> emptied = this.cursorsByRank;
		if (full) {
			ClaimCursor last = claimed.get(claimed.size() - 1);
			this.cursorsByRank.put(last.rank(), last);
			emptied = this.cursorsByRank.headMap(last.rank(), false);
		}
		emptied.replaceAll((rank, cursor) -> ClaimCursor.before(rank, Instant.MAX));
	}

	private void addCursorIfAbsent(int rank) {
		this.cursorsByRank.putIfAbsent(rank, ClaimCursor.before(rank, ScanOverlap.START));
	}

}
