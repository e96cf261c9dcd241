package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.time.Instant;

import dev.workhorse.internal.worker.claim.PostgresClaims.Claim;
import dev.workhorse.internal.worker.scan.Lookback;
import dev.workhorse.internal.worker.scan.OldSnapshot;

/**
 * Decides where each claim of one queue begins to read: at the {@link QueueCursors}, or
 * as far back as the {@link Lookback} demands.
 */
final class QueueScan {

	private final int types;

	private final Lookback lookback;

	private final QueueCursors cursors = new QueueCursors();

	/**
	 * Begin with a sweep.
	 * @param types how many job types the node handles
	 */
	QueueScan(int types, OldSnapshot snapshot) {
		this.types = types;
		this.lookback = new Lookback(snapshot);
	}

	Lookback lookback() {
		return this.lookback;
	}

	/**
	 * Begin a claim.
	 * @param minSweepInterval how long it can do without a sweep
	 * @return the request with its cursors
	 */
	ClaimRequest begin(ClaimRequest request, Duration minSweepInterval) {
		return request.from(this.cursors.begin(this.lookback.begin(minSweepInterval)));
	}

	/**
	 * Let the next claim read the jobs that this one had to leave.
	 */
	void keepLeftJobs(Claim claim) {
		Instant since = claim.leftSince();
		if (since != null) {
			this.lookback.moveBack(since);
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
