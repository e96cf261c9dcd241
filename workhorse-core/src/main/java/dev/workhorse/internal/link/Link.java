package dev.workhorse.internal.link;

import java.util.UUID;

import dev.workhorse.workflow.LinkKind;

/**
 * A row of {@code job_link}, which makes a job wait for one prerequisite.
 *
 * @param dependentId the job that waits
 * @param place the position of this link among the dependent's links, from 1 without gaps
 * @param jobId the prerequisite
 * @param kind how the dependent depends on the prerequisite
 * @param own whether the prerequisite was created as a member of a job group, and the
 * dependent is the job that runs after that group
 */
public record Link(UUID dependentId, int place, UUID jobId, LinkKind kind, boolean own) {
}
