package dev.workhorse.citus;

import javax.sql.DataSource;

import dev.workhorse.internal.citus.CitusSupport;

/**
 * Distributes job stores with Citus. Experimental: it relies on the names of shards,
 * which Citus does not promise to keep.
 */
public final class CitusSchemas {

	private CitusSchemas() {
	}

	/**
	 * Distribute the schema of an existing job store, with all its tables, and create the
	 * functions that this release needs. No node may be serving the store, unless the
	 * schema is already distributed; then only the functions are updated.
	 * @param coordinator connects to the coordinator as the owner of the schema
	 * @param schema the name of the schema
	 * @throws dev.workhorse.WorkhorseException if the schema has no current job store, or
	 * Citus refuses it
	 */
	public static void distribute(DataSource coordinator, String schema) {
		new CitusSupport().distribute(coordinator, schema);
	}

	/**
	 * Upgrade a distributed job store and its functions to this release, in one
	 * transaction. If the schema's version changes, this locks its job tables, so stop
	 * the store's nodes first. Repeating the call changes nothing.
	 * @param coordinator connects to the coordinator as the owner of the schema
	 * @param schema the name of the schema
	 * @throws dev.workhorse.WorkhorseException if the schema has no distributed job
	 * store, or the upgrade fails
	 */
	public static void upgrade(DataSource coordinator, String schema) {
		new CitusSupport().upgrade(coordinator, schema);
	}

}
