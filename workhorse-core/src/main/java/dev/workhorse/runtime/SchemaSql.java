package dev.workhorse.runtime;

import java.util.List;

import dev.workhorse.internal.schema.SchemaExport;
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
		return SchemaScripts.creationSql(schema);
	}

	/**
	 * Export the SQL that creates or upgrades the schema. Needs only this jar:
	 * {@code java -cp workhorse-core.jar dev.workhorse.runtime.SchemaSql --help}.
	 * @param args the options that {@code --help} lists
	 */
	public static void main(String[] args) {
		System.exit(SchemaExport.run(List.of(args), System.out, System.err));
	}

}
