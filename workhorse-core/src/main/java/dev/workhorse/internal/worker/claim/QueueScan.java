package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.time.Instant;

import dev.workhorse.internal.worker.claim.PostgresClaims.Claim;
import dev.workhorse.internal.worker.scan.OldSnapshot;
import dev.workhorse.internal.worker.scan.ScanOverlap;

/**
 * Decides where each claim of one queue begins to read. That is where the previous claim
 * stopped ({@link QueueCursors}), or earlier to find jobs that were committed only after
 * a claim had passed their due time. {@link ScanOverlap} decides how much earlier.
 */
final class QueueScan {

	private final int typeCount;

	/**
	 * Decides how far back each claim reads again, to find jobs that were committed late.
	 */
	private final ScanOverlap overlap;

	private final QueueCursors cursors = new QueueCursors();

	/**
	 * Create a scan whose first claim reads the whole queue.
	 * @param types how many job types the node handles
	 */
	QueueScan(int types, OldSnapshot snapshot) {
		this.typeCount = types;
		this.overlap = new ScanOverlap(snapshot);
	}

	ScanOverlap overlap() {
		return this.overlap;
	}

	/**
	 * Choose where the next claim begins to read the queue.
	 * @param minFullScanInterval the min time between two claims that read the queue from
	 * its start
	 * @return the request, with the positions from which to read
	 */
	ClaimRequest withStartCursors(ClaimRequest request, Duration minFullScanInterval) {
		return request.withCursors(this.cursors.rewindTo(this.overlap.begin(minFullScanInterval)));
	}

	/**
	 * If a claim had to skip due jobs, for example because of a pause, make the next
	 * claim read back to the earliest of them.
	 */
	void rewindToSkippedJobs(Claim claim) {
		Instant since = claim.leftSince();
		if (since != null) {
			this.overlap.rewindNextScanTo(since);
		}
	}

	/**
	 * Advance the cursors past the jobs that a claim has taken, unless it may have
	 * skipped other jobs that this node can run.
	 * @param full whether it stopped because it had enough jobs
	 */
	void advance(ClaimRequest request, Claim claim, boolean full) {
		// A prefetching claim takes only some kinds of jobs. If it found fewer than it
		// asked for, it may have passed over others, so the cursors must not advance.
		if (coversAllTypes(request) && (full || request.ahead() == null)) {
			this.cursors.advance(claim.positions(), full);
		}
	}

	boolean coversAllTypes(ClaimRequest request) {
		return request.types().size() >= this.typeCount;
	}

}
