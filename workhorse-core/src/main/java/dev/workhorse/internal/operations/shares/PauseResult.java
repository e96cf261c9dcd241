package dev.workhorse.internal.operations.shares;

import java.util.List;

import dev.workhorse.operations.PartPauses;
import org.jspecify.annotations.Nullable;

/**
 * The result of pausing a type or key. No warning contains the key.
 *
 * @param isChanged whether the pause was stored
 * @param warnings all warnings
 * @param earlierPauseWarning the one among them about an earlier pause of the same part
 * @param isHandled whether a live node runs such jobs in the queue
 * @param keyHasJobs whether an unfinished job of the queue has the key
 */
public record PauseResult(boolean isChanged, List<String> warnings, @Nullable String earlierPauseWarning,
		boolean isHandled, boolean keyHasJobs) implements PartPauses.Result {

}
