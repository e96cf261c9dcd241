package dev.workhorse.internal.accept;

import java.util.concurrent.atomic.AtomicReferenceArray;

import dev.workhorse.Debounce;
import dev.workhorse.EnqueueKey;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.internal.api.PrintableText;
import dev.workhorse.internal.key.KeyDigest;
import dev.workhorse.internal.observation.Once;
import dev.workhorse.internal.setup.SetupWarning;
import dev.workhorse.internal.setup.SetupWarnings;
import dev.workhorse.observation.RequestMode;
import dev.workhorse.observation.RequestOutcome;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs advice about uses of debounce keys that are valid, but can silently lose or
 * reorder work. Each piece of advice is logged once per job type.
 */
final class KeyAdvice {

	private static final Logger logger = LoggerFactory.getLogger(Queue.class);

	private static final int REMEMBERED_KEYS = 1_024;

	private final Once jobTypesAlreadyLogged = new Once();

	private final SetupWarnings warnings = SetupWarnings.shared();

	/**
	 * The job types of recently debounced keys, indexed by key hash. Kept in memory
	 * because the SQL statements do not return the type of a replaced job.
	 */
	private final AtomicReferenceArray<Debounced> recentDebouncedKeys = new AtomicReferenceArray<>(REMEMBERED_KEYS);

	/**
	 * Log advice if a request is debounced without {@code followUp()}. A caller who gets
	 * only a job id cannot see that the request was dropped.
	 */
	void logIfDebouncedWithoutFollowUp(String type, EnqueueOptions options) {
		if (options.key(type, null) instanceof Debounce debounce && !debounce.isFollowUp()
				&& this.jobTypesAlreadyLogged.isFirst(type)) {
			logger.info(
					"Job type '{}' is debounced without followUp(), so a request that finds its job due or started "
							+ "can be dropped. Add Debounce.followUp(), or check the outcome of enqueueWithResult",
					PrintableText.of(type));
		}
	}

	/**
	 * Warn if a debounced request has replaced a job of another type, which suggests that
	 * two job types share a key by accident. Checks only keys in the default scope whose
	 * earlier request this node has seen.
	 */
	void warnIfTypesShareDebounceKey(JobRequest request, Decision decision) {
		RequestKey key = request.key();
		if (key == null || key.mode() != RequestMode.DEBOUNCE || !EnqueueKey.DEFAULT_SCOPE.equals(key.scope())
				|| decision.outcome() == RequestOutcome.NON_REPLACEABLE) {
			return;
		}
		String type = request.definition().type();
		Debounced earlier = this.recentDebouncedKeys.getAndSet(Math.floorMod(key.digest().hashCode(), REMEMBERED_KEYS),
				new Debounced(key.digest(), type));
		if (decision.outcome() == RequestOutcome.REPLACED && earlier != null && earlier.key().equals(key.digest())
				&& !earlier.type().equals(type)) {
			this.warnings.reportOnce(SetupWarning.SHARED_DEBOUNCE_KEY, type,
					"A debounced request of job type '{}' replaced a job of type '{}', because the type is not part "
							+ "of a key. Give each type its own Debounce.scope(..), or name one scope for both if you intend this",
					PrintableText.of(type), PrintableText.of(earlier.type()));
		}
	}

	/**
	 * A debounce key, and the job type of the latest request that used it.
	 */
	private record Debounced(KeyDigest key, String type) {

	}

}
