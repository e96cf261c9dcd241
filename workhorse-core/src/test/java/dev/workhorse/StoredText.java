package dev.workhorse;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Looks for a text in every column of the schema.
 *
 * @param jdbc the database
 */
public record StoredText(JdbcTemplate jdbc) {

	public Set<String> columnsWith(String text) {
		String hex = HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
		Set<String> found = new TreeSet<>();
		for (Column column : columns()) {
			// The text of a bytea is hexadecimal.
			if (this.jdbc.queryForObject("select exists (select from workhorse.%s where cast(\"%s\" as text) ~* ?)"
				.formatted(column.table(), column.name()), Boolean.class, text + "|" + hex)) {
				found.add(column.table() + "." + column.name());
			}
		}
		return found;
	}

	/**
	 * List the columns that can hold text.
	 */
	public List<Column> columns() {
		return this.jdbc.query("""
				select relname, attname
				from pg_class
				join pg_attribute on attrelid = pg_class.oid and attnum > 0 and not attisdropped
				join pg_type on pg_type.oid = atttypid
				where relnamespace = cast('workhorse' as regnamespace)
				  and relkind in ('r', 'p', 'm')
				  and typcategory not in ('B', 'D', 'N', 'T')
				  and typname not in ('uuid', '_uuid')
				""", (row, index) -> new Column(row.getString(1), row.getString(2)));
	}

	public record Column(String table, String name) {
	}

}
