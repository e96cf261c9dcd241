package dev.workhorse.internal.worker.dispatch;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;

import dev.workhorse.internal.worker.dispatch.PostgresClaims.Claim;

/**
 * Where the claims of one queue begin under an old snapshot: at a cursor for each
 * priority that this node has claimed. Other priorities are read from their start, so a
 * job of a new priority is found at once. Used by the dispatcher's thread only.
 */
final class QueueCursors {

	private static final UUID BEFORE_ALL_IDS = new UUID(0, 0);

	/** The cursor of a priority that has no job left. */
	private static final Position END = new Position(Instant.MAX, BEFORE_ALL_IDS);

	private static final Position START = new Position(Lookback.START, BEFORE_ALL_IDS);

	private final Lookback lookback;

	/** By rank. The default priority is always among them. */
	private final NavigableMap<Integer, Position> positions = new TreeMap<>(Map.of(0, START));

	QueueCursors(Lookback lookback) {
		this.lookback = lookback;
	}

	/**
	 * Begin a claim.
	 * @return its cursors
	 */
	List<ClaimCursor> begin() {
		Position since = new Position(this.lookback.begin(), BEFORE_ALL_IDS);
		this.positions.replaceAll((rank, position) -> (position.runAt().isBefore(since.runAt())) ? position : since);
		List<ClaimCursor> cursors = new ArrayList<>(List.of(ClaimCursor.START));
		this.positions.forEach((rank, position) -> {
			if (!position.equals(START)) {
				cursors.add(new ClaimCursor(rank, Lookback.text(position.runAt()), position.jobId()));
			}
		});
		return cursors;
	}

	/**
	 * Move past what a claim has read. The claim must have left out no job that this node
	 * handles.
	 * @param full whether it stopped because it had enough jobs
	 */
	void advance(Claim claim, boolean full) {
		claim.ranks().forEach((rank) -> this.positions.putIfAbsent(rank, START));
		if (!full) {
			this.positions.replaceAll((rank, position) -> END);
			return;
		}
		ClaimCursor last = claim.last();
		this.positions.headMap(last.rank(), false).replaceAll((rank, position) -> END);
		this.positions.put(last.rank(), new Position(Instant.parse(last.runAt()), last.jobId()));
	}

	private record Position(Instant runAt, UUID jobId) {
	}

}
