package dev.workhorse.runtime;

/**
 * How the database schema is treated at start.
 */
public enum SchemaMode {

	/** Create it, or bring it up to date. */
	MIGRATE,

	/** Check that it is up to date, and fail otherwise. */
	VALIDATE,

	/** Leave it alone. The start fails only if it exists and is too old or too new. */
	NONE

}
