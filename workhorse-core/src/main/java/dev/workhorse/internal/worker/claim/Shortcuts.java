package dev.workhorse.internal.worker.claim;

import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;

import dev.workhorse.internal.wakeup.Lead;
import dev.workhorse.internal.worker.scan.Lookback;
import dev.workhorse.internal.worker.scan.OldSnapshot;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * What a node has learned from its claims of a limited queue, so that the next one reads
 * less: the {@link OpenKeys}, the {@link RunningJobs}, and the cursors for the jobs that
 * take no turns. Only news may come from other threads than the dispatcher's.
 */
final class Shortcuts {

	private final Collection<String> types;

	private final OpenKeys openKeys;

	private final RunningJobs running;

	private final Lookback lookback;

	private final QueueCursors cursors = new QueueCursors();

	/**
	 * Know nothing yet.
	 * @param types all job types that the node handles
	 */
	Shortcuts(Collection<String> types, OldSnapshot snapshot) {
		this.types = types;
		this.openKeys = new OpenKeys(types, snapshot);
		this.running = new RunningJobs(snapshot);
		this.lookback = new Lookback(snapshot);
	}

	void expect(Lead lead) {
		this.lookback.expect(lead.age());
		this.openKeys.expect(lead);
	}

	void onPromoted(Instant since) {
		this.lookback.moveBack(since);
		this.openKeys.onPromoted(since);
	}

	/**
	 * Begin a claim.
	 * @param values gets the parameters of the shortcuts
	 * @return the request with its cursors
	 */
	ClaimRequest begin(ClaimRequest request, QueueSettings settings, MapSqlParameterSource values) {
		values.addValue("search", (settings.ofKey().exist()) ? this.openKeys.begin() : null, Types.VARCHAR);
		this.running.begin(values);
		return request.from(this.cursors.begin(this.lookback.begin(Duration.ZERO)));
	}

	/**
	 * Learn from the answer to a claim.
	 * @param wholeRound whether its turns began at the first key
	 */
	void end(ClaimRequest request, QueueSettings settings, LimitedClaim claim, boolean wholeRound) {
		LimitedClaim.Progress progress = claim.progress();
		this.running.end(progress.earliestStart());
		if (progress.leftSince() != null) {
			this.lookback.moveBack(progress.leftSince());
		}
		if (progress.openKeys() != null) {
			this.openKeys.onChecked(progress.openKeys());
		}
		// other claims have not seen every job that this node could start
		if (claim.capacity() == 0 || request.types().size() < this.types.size()) {
			return;
		}
		boolean tookAll = !claim.isFull() && request.ahead() == null;
		// against jobs of keys, chance decides which of the first in line are taken
		if (tookAll || (claim.isFull() && !claim.hasJobOfAKey())) {
			this.cursors.advance(progress.positions(), claim.isFull());
		}
		if (progress.openKeys() == null && settings.ofKey().exist()) {
			this.openKeys.onVisited(claim.stoppedEarly() && !claim.hasJobOfAKey());
			boolean leftKeys = claim.stoppedEarly() || claim.skippedBusyKey() || progress.leftSince() != null;
			if (wholeRound && tookAll && !leftKeys) {
				this.openKeys.onNoneOpen(settings.ofKey().rate() != null);
			}
		}
	}

	/**
	 * Whether a claim that has not yet {@linkplain #end ended} found keys open that the
	 * one before did not.
	 */
	boolean findsNewKeys(LimitedClaim claim) {
		KeyReport found = claim.progress().openKeys();
		return found != null && !this.openKeys.include(found.keys());
	}

	/**
	 * Shorten the wait after a claim, so that it ends when they need another.
	 */
	Duration limit(Duration wait) {
		return this.lookback.limit(this.openKeys.limit(wait));
	}

}
