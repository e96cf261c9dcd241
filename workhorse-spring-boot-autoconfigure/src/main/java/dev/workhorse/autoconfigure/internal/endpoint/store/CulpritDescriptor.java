package dev.workhorse.autoconfigure.internal.endpoint.store;

import java.util.Locale;
import java.util.UUID;

import dev.workhorse.autoconfigure.internal.endpoint.route.ValueMasker;
import dev.workhorse.internal.operations.attention.Culprit;
import dev.workhorse.internal.operations.shares.Share;
import dev.workhorse.internal.operations.shares.Shares;
import org.jspecify.annotations.Nullable;

/**
 * The JSON form of an issue's {@link Culprit}.
 *
 * @param kind {@code key}, {@code type} or {@code node}
 * @param name its name; a key may be masked
 * @param measure what it has most of
 * @param count how much of the sample it has
 * @param sampled the size of the sample
 * @param capped whether there may be more than were sampled
 * @param others how many other keys or types the sample has
 * @param jobId one of its jobs
 * @param queue the queue of that job
 */
record CulpritDescriptor(String kind, @Nullable Object name, String measure, long count, long sampled, boolean capped,
		long others, UUID jobId, String queue) {

	static CulpritDescriptor of(Culprit culprit, ValueMasker masker) {
		Share share = culprit.share();
		Shares sample = culprit.sample();
		Object name = (culprit.dimension() == Culprit.Dimension.KEY) ? masker.maskText("concurrencyKey", share.name())
				: share.name();
		long all = switch (culprit.dimension()) {
			case KEY -> sample.keyCount();
			case TYPE -> sample.typeCount();
			case NODE -> sample.nodes().size();
		};
		return new CulpritDescriptor(label(culprit.dimension()), name, label(culprit.measure()), share.jobs(),
				sample.jobs(), sample.capped(), Math.max(0, all - 1), share.jobId(), share.queue());
	}

	private static String label(Enum<?> constant) {
		return constant.name().toLowerCase(Locale.ROOT);
	}

}
