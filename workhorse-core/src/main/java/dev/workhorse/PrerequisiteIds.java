package dev.workhorse;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.api.GivenOptions;
import dev.workhorse.internal.api.JobField;

/**
 * Adds the ids of prerequisite jobs to job options, and validates the ids and their
 * number.
 */
final class PrerequisiteIds {

	private PrerequisiteIds() {
	}

	static GivenOptions add(GivenOptions given, JobField field, Collection<UUID> jobIds) {
		Set<UUID> others = new HashSet<>(given.jobIds((field == JobField.AFTER) ? JobField.AFTER_END : JobField.AFTER));
		Set<UUID> ids = new LinkedHashSet<>(given.jobIds(field));
		for (UUID id : jobIds) {
			if (id == null) {
				throw new InvalidRequestException(field.label(), "ids of jobs", "null");
			}
			if (others.contains(id)) {
				throw new InvalidRequestException(field.label(), "jobs that are not in both after and afterEnd",
						id.toString());
			}
			ids.add(id);
		}
		int count = ids.size() + others.size();
		if (count > Bounds.MAX_PREREQUISITES) {
			throw new InvalidRequestException(field.label(),
					"at most %,d jobs (use a group for more)".formatted(Bounds.MAX_PREREQUISITES),
					"%,d".formatted(count));
		}
		return (ids.isEmpty()) ? given : given.with(field, List.copyOf(ids));
	}

}
