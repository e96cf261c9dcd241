package dev.workhorse.internal.worker.claim;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import dev.workhorse.JobOptions;
import dev.workhorse.internal.setup.SetupWarning;
import dev.workhorse.internal.setup.SetupWarnings;

/**
 * Warns about settings of a worker's queues that have no effect.
 */
public final class QueueWarnings {

	private QueueWarnings() {
	}

	/**
	 * Check the queues that a node works on.
	 * @param named the queues that its job types name
	 */
	public static void warnAboutIneffectiveSettings(Map<String, QueueSettings> queues, Set<String> named) {
		SetupWarnings warnings = SetupWarnings.shared();
		Map<String, QueueSettings> sorted = new TreeMap<>(queues);
		sorted.forEach((queue, settings) -> {
			if (settings.strictBreaker() && settings.pauseAfterFailures() == 0) {
				warnings.report(SetupWarning.PROPERTIES,
						"Queue '{}' has strict-breaker, but no breaker. Set its pause-after-failures", queue);
			}
			if (settings.hasLimits() && !named.contains(queue) && !queue.equals(JobOptions.DEFAULT_QUEUE)) {
				// Requests may name any queue, so a queue that no job type names is
				// suspicious only if another has a similar name.
				sorted.entrySet()
					.stream()
					.filter((other) -> !other.getValue().hasLimits() && isTypo(queue, other.getKey()))
					.findFirst()
					.ifPresent((other) -> warnings.report(SetupWarning.PROPERTIES,
							"Queue '{}' has a limit, and a queue of almost the same name has none. Did you mean '{}'?",
							queue, other.getKey()));
			}
		});
	}

	/**
	 * Whether names differ only in case and separators, in one more letter, or in two
	 * swapped ones. Names such as {@code low} and {@code slow}, {@code mail} and
	 * {@code mail2}, or {@code mail-de} and {@code mail-dk} differ on purpose.
	 */
	private static boolean isTypo(String one, String other) {
		if (one.replaceAll("[-_.]", "").equalsIgnoreCase(other.replaceAll("[-_.]", ""))) {
			return true;
		}
		String longer = (one.length() >= other.length()) ? one : other;
		String shorter = (one.length() >= other.length()) ? other : one;
		for (int i = 1; i < longer.length(); i++) {
			String before = longer.substring(0, i);
			String after = longer.substring(i + 1);
			char letter = longer.charAt(i);
			boolean extra = shorter.equals(before + after);
			boolean swapped = !after.isEmpty()
					&& shorter.equals(before + after.charAt(0) + letter + after.substring(1));
			if (Character.isLowerCase(letter) && (extra || swapped)) {
				return true;
			}
		}
		return false;
	}

}
