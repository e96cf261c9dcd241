package dev.workhorse.runtime;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

import javax.sql.DataSource;

/**
 * The job stores that one call of {@link JobStores#all()} returned, and the conflicts
 * among them.
 *
 * @param stores the distinct declarations
 * @param conflicts why a store must not start, by its name. If two stores have the same
 * name or schema, both are listed, because starting either could run one tenant's jobs as
 * another tenant.
 */
record StoreListing(Set<JobStore> stores, Map<String, String> conflicts) {

	static StoreListing of(Collection<JobStore> declared, StoreSettings settings) {
		Set<JobStore> stores = new LinkedHashSet<>(declared);
		Set<String> names = new LinkedHashSet<>();
		Map<Location, JobStore> located = new HashMap<>();
		Map<String, String> conflicts = new HashMap<>();
		for (JobStore store : stores) {
			String schema = settings.schemaOf(store);
			JobStore other = located.putIfAbsent(new Location(settings.dataSourceOf(store), schema), store);
			if (other != null) {
				conflicts.put(other.name(), sameLocationMessage(other, store, schema));
				conflicts.put(store.name(), sameLocationMessage(other, store, schema));
			}
			if (!names.add(store.name())) {
				conflicts.put(store.name(), "Two job stores are named '%s'; list each store once".formatted(store));
			}
		}
		return new StoreListing(stores, conflicts);
	}

	static String sameLocationMessage(JobStore first, JobStore second, String schema) {
		return "Job stores '%s' and '%s' are both in schema '%s' of one database; give each its own schema or database"
			.formatted(first, second, schema);
	}

	private record Location(DataSource database, String schema) {
	}

}
