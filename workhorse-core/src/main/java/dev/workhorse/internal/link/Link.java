package dev.workhorse.internal.link;

import java.util.UUID;

import dev.workhorse.workflow.LinkKind;

/**
 * A link to store.
 *
 * @param waiterId the job that waits
 * @param place the number of the link among those of the waiter, from 1 without gaps
 * @param jobId the prerequisite
 * @param kind how the waiter depends on it
 * @param own whether it is a member that the waiter's group created
 */
public record Link(UUID dependentId, int place, UUID jobId, LinkKind kind, boolean own) {
}
