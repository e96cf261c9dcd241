package dev.workhorse.internal.sql;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * Validates a schema name, and quotes it for SQL where needed.
 */
public final class SchemaName {

	/**
	 * Describes a valid schema name, for error messages.
	 */
	public static final String VALID_NAME_DESCRIPTION = "a lower-case identifier of at most 63 letters, digits and underscores "
			+ "that does not begin with pg_";

	private static final Pattern VALID = Pattern.compile("(?!pg_)[a-z_][a-z0-9_]{0,62}");

	/** The keywords of PostgreSQL 15 to 19 that are not valid as a name everywhere. */
	private static final Set<String> KEYWORDS = Set.of("""
			all analyse analyze and any array as asc asymmetric authorization between bigint binary bit boolean both
			case cast char character check coalesce collate collation column concurrently constraint create cross
			current_catalog current_date current_role current_schema current_time current_timestamp current_user
			dec decimal default deferrable desc distinct do else end except exists extract false fetch float for
			foreign freeze from full grant greatest group grouping having ilike in initially inner inout int integer
			intersect interval into is isnull join json json_array json_arrayagg json_exists json_object
			json_objectagg json_query json_scalar json_serialize json_table json_value lateral leading least left
			like limit localtime localtimestamp merge_action national natural nchar none normalize not notnull null
			nullif numeric offset on only or order out outer overlaps overlay placing position precision primary
			real references returning right row select session_user setof similar smallint some substring symmetric
			system_user table tablesample then time timestamp to trailing treat trim true union unique user using
			values varchar variadic verbose when where window with xmlattributes xmlconcat xmlelement xmlexists
			xmlforest xmlnamespaces xmlparse xmlpi xmlroot xmlserialize xmltable
			""".split("\\s+"));

	private SchemaName() {
	}

	public static boolean isValid(String name) {
		return VALID.matcher(name).matches();
	}

	/**
	 * Quote a lower-case name if it is a keyword. Other names stay bare, because they are
	 * part of the checksums of applied migrations.
	 */
	public static String quoteIfKeyword(String name) {
		return (KEYWORDS.contains(name)) ? '"' + name + '"' : name;
	}

}
