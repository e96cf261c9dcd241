package dev.workhorse.runtime;

import dev.workhorse.internal.schema.SchemaScripts;

/**
 * The SQL of the schema, for applications that apply it themselves.
 */
public final class SchemaSql {

	private SchemaSql() {
	}

	/**
	 * Return the statements that create all tables and functions. Run them in one
	 * transaction.
	 * @param schema the name of an existing, empty schema
	 * @return plain SQL
	 * @throws IllegalArgumentException if the name is not a lower-case identifier
	 */
	public static String create(String schema) {
		return SchemaScripts.create(schema);
	}

}
