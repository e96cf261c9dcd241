package dev.workhorse.internal.operations.attention;

import java.util.List;
import java.util.Optional;

import dev.workhorse.internal.operations.shares.Share;
import dev.workhorse.internal.operations.shares.Shares;

/**
 * The concurrency key, job type or node that has most of an issue's jobs, slots or
 * failures.
 *
 * @param dimension whether it is a key, a type or a node
 * @param measure what it has most of
 * @param share its part of the sample
 * @param sample the whole sample
 */
public record Culprit(Dimension dimension, Measure measure, Share share, Shares sample) {

	/**
	 * Return the largest share, if it has enough of a sample that is large enough.
	 */
	static Optional<Culprit> find(Dimension dimension, Measure measure, Shares sample) {
		return dimension.of(sample)
			.stream()
			.findFirst()
			.map((share) -> new Culprit(dimension, measure, share, sample))
			.filter((culprit) -> measure.isMost(culprit.share().jobs(), sample.jobs()));
	}

	double fraction() {
		return (double) this.share.jobs() / this.sample.jobs();
	}

	/**
	 * The kinds of culprit.
	 */
	public enum Dimension {

		/** A concurrency key. */
		KEY,

		/** A job type. */
		TYPE,

		/** A node. */
		NODE;

		List<Share> of(Shares sample) {
			return switch (this) {
				case KEY -> sample.keys();
				case TYPE -> sample.types();
				case NODE -> sample.nodes();
			};
		}

	}

	/**
	 * The things that a culprit can have most of. Each needs clearly more than half, or
	 * two equal customers would be blamed in turns.
	 */
	public enum Measure {

		/** The ready jobs of a queue. */
		BACKLOG(10, 0.6),

		/** The running jobs of a queue. */
		SLOTS(4, 0.75),

		/** The jobs that show no progress. */
		HANGING(4, 0.75),

		/** The latest failures with one error. */
		FAILURES(5, 0.75),

		/** No share, but the one job that blocks an ordered key. */
		ORDER(1, 0);

		private final int minSample;

		private final double minFraction;

		Measure(int minSample, double minFraction) {
			this.minSample = minSample;
			this.minFraction = minFraction;
		}

		boolean isMost(long part, long sample) {
			return sample >= this.minSample && part >= this.minFraction * sample;
		}

	}

}
