package dev.workhorse.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import dev.workhorse.JobStoreException;
import dev.workhorse.internal.transaction.DatabaseId;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessException;

/**
 * Refuses a store whose {@code DataSource} points to the schema of another store. The id
 * of a database changes with a restart or a failover. So if two stores have the same
 * database and schema names, the id of the earlier one is read again.
 */
final class StoreLocations {

	private final StoreSettings settings;

	private final Predicate<ServedStore> isServed;

	private final List<Claim> claims = new ArrayList<>();

	StoreLocations(StoreSettings settings, Predicate<ServedStore> isServed) {
		this.settings = settings;
		this.isServed = isServed;
	}

	/**
	 * Reserve the schema of a store for it, unless an earlier store has it.
	 */
	void claim(ServedStore store) {
		Claim claim = new Claim(store, this.settings.schemaOf(store.declaration), store.database.guard.identify(),
				cluster(store));
		try {
			add(claim).forEach(claim::checkAgainst);
		}
		catch (RuntimeException ex) {
			release(store);
			throw ex;
		}
	}

	private static @Nullable Long cluster(ServedStore store) {
		try {
			return store.database.guard.cluster();
		}
		catch (DataAccessException ex) {
			// The privilege to read the cluster id may have been revoked.
			return null;
		}
	}

	/**
	 * Add a claim, and return the earlier ones with the same names.
	 */
	private synchronized List<Claim> add(Claim claim) {
		release(claim.store());
		List<Claim> namesakes = this.claims.stream()
			.filter((other) -> claim.hasNamesOf(other) && this.isServed.test(other.store()))
			.toList();
		this.claims.add(claim);
		return namesakes;
	}

	synchronized void release(ServedStore store) {
		this.claims.removeIf((claim) -> claim.store().equals(store));
	}

	private record Claim(ServedStore store, String schema, DatabaseId database, @Nullable Long cluster) {

		boolean hasNamesOf(Claim other) {
			return this.schema.equals(other.schema) && this.database.name().equals(other.database.name());
		}

		void checkAgainst(Claim earlier) {
			if (this.database.equals(earlier.database) || hasCurrentDatabaseOf(earlier)) {
				throw new JobStoreException(
						StoreListing.sameLocation(earlier.store.declaration, this.store.declaration, this.schema),
						null);
			}
		}

		private boolean hasCurrentDatabaseOf(Claim earlier) {
			try {
				return this.database.equals(earlier.store.database.guard.identify());
			}
			catch (DataAccessException ex) {
				if (this.cluster != null && earlier.cluster != null && !this.cluster.equals(earlier.cluster)) {
					return false;
				}
				throw new JobStoreException(
						"Database '%s' may be the same as that of store '%s', which does not answer; bring that store back or remove it"
							.formatted(this.database.name(), earlier.store.name()),
						ex);
			}
		}

	}

}
