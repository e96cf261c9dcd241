package dev.workhorse.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import dev.workhorse.JobStoreException;
import dev.workhorse.internal.transaction.DatabaseId;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessException;

/**
 * Refuses to start a job store that would use the same schema of the same database as
 * another store, even through a different {@code DataSource}. Databases are compared by
 * an id, which changes with a restart or a failover. So if two stores have the same
 * database and schema names, the id of the earlier store's database is read again.
 */
final class StoreLocations {

	private final StoreSettings settings;

	private final Predicate<ServedStore> isRegistered;

	private final List<SchemaReservation> reservations = new ArrayList<>();

	StoreLocations(StoreSettings settings, Predicate<ServedStore> isRegistered) {
		this.settings = settings;
		this.isRegistered = isRegistered;
	}

	/**
	 * Reserve a job store's schema for that store, or throw if another store has already
	 * reserved the same schema of the same database.
	 */
	void reserveSchema(ServedStore store) {
		SchemaReservation claim = new SchemaReservation(store, this.settings.schemaOf(store.declaration),
				store.database.guard.identify(), readPostgresClusterId(store));
		try {
			addAndFindSameNamed(claim).forEach(claim::checkAgainst);
		}
		catch (RuntimeException ex) {
			release(store);
			throw ex;
		}
	}

	private static @Nullable Long readPostgresClusterId(ServedStore store) {
		try {
			return store.database.guard.querySystemIdentifier();
		}
		catch (DataAccessException ex) {
			// Treat the id of the PostgreSQL cluster as unknown. The privilege to read it
			// may have been revoked.
			return null;
		}
	}

	/**
	 * Add a job store's reservation of its schema, and return the reservations of other
	 * stores that have the same database name and schema name.
	 */
	private synchronized List<SchemaReservation> addAndFindSameNamed(SchemaReservation claim) {
		release(claim.store());
		List<SchemaReservation> namesakes = this.reservations.stream()
			.filter((other) -> claim.hasNamesOf(other) && this.isRegistered.test(other.store()))
			.toList();
		this.reservations.add(claim);
		return namesakes;
	}

	synchronized void release(ServedStore store) {
		this.reservations.removeIf((claim) -> claim.store().equals(store));
	}

	private record SchemaReservation(ServedStore store, String schema, DatabaseId database, @Nullable Long cluster) {

		boolean hasNamesOf(SchemaReservation other) {
			return this.schema.equals(other.schema) && this.database.name().equals(other.database.name());
		}

		void checkAgainst(SchemaReservation earlier) {
			if (this.database.equals(earlier.database) || hasCurrentDatabaseOf(earlier)) {
				throw new JobStoreException(StoreListing.sameLocationMessage(earlier.store.declaration,
						this.store.declaration, this.schema), null);
			}
		}

		private boolean hasCurrentDatabaseOf(SchemaReservation earlier) {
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
