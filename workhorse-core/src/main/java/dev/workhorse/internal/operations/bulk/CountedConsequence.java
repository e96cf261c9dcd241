package dev.workhorse.internal.operations.bulk;

import java.util.List;
import java.util.UUID;

import dev.workhorse.operations.Consequence;

/**
 * A side effect on other jobs that the preview of a bulk action has counted.
 *
 * @param kind what happens to the jobs
 * @param jobs the number of jobs
 * @param types some of their types
 * @param jobId the id of the oldest of these jobs
 */
record CountedConsequence(String kind, long jobs, List<String> types, UUID jobId) implements Consequence {

	@Override
	public String toString() {
		return this.jobs + " " + this.kind + " " + this.types;
	}

}
