package dev.workhorse.internal.accept;

import java.util.Optional;
import java.util.UUID;

import dev.workhorse.operations.Audit;
import dev.workhorse.operations.CancelOutcome;

/**
 * Reaches the unfinished jobs of a dedupe key. There are at most two: the job that holds
 * the key, and a started job that it waits for.
 */
public interface KeyedJobs {

	Optional<UUID> findNewest(KeyLookup key);

	CancelOutcome cancel(KeyLookup key, Audit audit);

}
