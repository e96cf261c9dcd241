package dev.workhorse.runtime;

/**
 * How the database schema is treated at start.
 */
public enum SchemaMode {

	/** Create the schema, or upgrade it to the current version. */
	MIGRATE,

	/** Check that the schema is up to date, and fail at startup otherwise. */
	VALIDATE,

	/**
	 * Neither create nor upgrade the schema. Startup fails only if the schema exists and
	 * its version is too old or too new.
	 */
	NONE

}
