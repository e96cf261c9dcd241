package dev.workhorse.internal.operations.workload;

import java.util.List;

/**
 * Describes the jobs that a bulk abort has selected. The endpoint returns this record as
 * JSON, so released components must keep their names.
 *
 * @param ending how many will not run again, because they were asked to stop or their
 * deadline has passed
 * @param transactional how many are known to have a transactional handler
 * @param unpausedTypes up to ten types of those that can start again at once
 */
public record AbortPreview(long ending, long transactional, List<String> unpausedTypes) {

}
