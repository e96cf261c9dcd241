package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.time.Instant;

import dev.workhorse.internal.worker.claim.PostgresClaims.Claim;
import dev.workhorse.internal.worker.scan.OldSnapshot;
import dev.workhorse.internal.worker.scan.ScanOverlap;

/**
 * Decides where each claim of one queue begins to read: at the {@link QueueCursors}, or
 * as far back as the {@link ScanOverlap} demands.
 */
final class QueueScan {

	private final int types;

	private final ScanOverlap overlap;

	private final QueueCursors cursors = new QueueCursors();

	/**
	 * Create a scan whose first claim reads the whole queue.
	 * @param types how many job types the node handles
	 */
	QueueScan(int types, OldSnapshot snapshot) {
		this.types = types;
		this.overlap = new ScanOverlap(snapshot);
	}

	ScanOverlap overlap() {
		return this.overlap;
	}

	/**
	 * Begin a claim.
	 * @param minFullScanInterval how long it can do without a full scan
	 * @return the request with its cursors
	 */
	ClaimRequest begin(ClaimRequest request, Duration minFullScanInterval) {
		return request.from(this.cursors.begin(this.overlap.begin(minFullScanInterval)));
	}

	/**
	 * Let the next claim read the jobs that this one had to leave.
	 */
	void keepLeftJobs(Claim claim) {
		Instant since = claim.leftSince();
		if (since != null) {
			this.overlap.moveBack(since);
		}
	}

	/**
	 * Move past the jobs of a claim, unless it may have skipped others.
	 * @param full whether it stopped because it had enough jobs
	 */
	void advance(ClaimRequest request, Claim claim, boolean full) {
		// a claim ahead that is not full may have left out jobs that need a free slot
		if (coversAllTypes(request) && (full || request.ahead() == null)) {
			this.cursors.advance(claim.positions(), full);
		}
	}

	boolean coversAllTypes(ClaimRequest request) {
		return request.types().size() >= this.types;
	}

}
