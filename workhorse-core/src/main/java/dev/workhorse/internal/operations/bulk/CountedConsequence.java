package dev.workhorse.internal.operations.bulk;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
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

	static CountedConsequence read(JsonNode stored) {
		List<String> types = new ArrayList<>();
		stored.path("types").forEach((type) -> types.add(type.asText()));
		return new CountedConsequence(stored.path("kind").asText(), stored.path("jobs").asLong(), List.copyOf(types),
				UUID.fromString(stored.path("jobId").asText()));
	}

	void writeTo(ObjectNode stored) {
		stored.put("kind", this.kind).put("jobs", this.jobs).put("jobId", this.jobId.toString());
		this.types.forEach(stored.putArray("types")::add);
	}

	/**
	 * Add other jobs of the same kind.
	 */
	CountedConsequence plus(CountedConsequence other) {
		List<String> both = Stream.concat(this.types.stream(), other.types.stream())
			.distinct()
			.sorted()
			.limit(SideEffects.MAX_TYPES_PER_CONSEQUENCE)
			.toList();
		// Ids begin with the time of acceptance.
		boolean hasOldest = this.jobId.toString().compareTo(other.jobId.toString()) < 0;
		return new CountedConsequence(this.kind, this.jobs + other.jobs, both, (hasOldest) ? this.jobId : other.jobId);
	}

	@Override
	public String toString() {
		return this.jobs + " " + this.kind + " " + this.types;
	}

}
