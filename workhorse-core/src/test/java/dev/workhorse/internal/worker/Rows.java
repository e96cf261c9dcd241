package dev.workhorse.internal.worker;

import java.sql.Array;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.PreparedStatementSetter;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The result of a statement. Times are instants, numbers are integers where they fit, and
 * arrays are lists.
 */
public final class Rows {

	private final List<String> names = new ArrayList<>();

	private final List<List<Object>> rows = new ArrayList<>();

	private Rows() {
	}

	static Rows of(JdbcTemplate jdbc, String sql, List<Object> values) {
		return jdbc.execute(sql, (PreparedStatement statement) -> {
			untyped(values).setValues(statement);
			Rows result = new Rows();
			if (statement.execute()) {
				result.read(statement.getResultSet());
			}
			return result;
		});
	}

	/** Sends values as text, and lets PostgreSQL infer their types. */
	static PreparedStatementSetter untyped(List<Object> values) {
		return (statement) -> {
			for (int i = 0; i < values.size(); i++) {
				statement.setObject(i + 1, text(values.get(i)), Types.OTHER);
			}
		};
	}

	private static String text(Object value) {
		if (value instanceof List<?> list) {
			return list.stream().map(Rows::element).collect(Collectors.joining(",", "{", "}"));
		}
		return (value != null) ? value.toString() : null;
	}

	private static String element(Object value) {
		return (value != null) ? '"' + value.toString().replace("\"", "\\\"") + '"' : "null";
	}

	private void read(ResultSet result) throws SQLException {
		for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
			this.names.add(result.getMetaData().getColumnLabel(i));
		}
		while (result.next()) {
			List<Object> row = new ArrayList<>();
			for (int i = 1; i <= this.names.size(); i++) {
				row.add(plain(result.getObject(i)));
			}
			this.rows.add(row);
		}
	}

	private static Object plain(Object value) throws SQLException {
		if (value instanceof Array array) {
			return Arrays.asList((Object[]) array.getArray());
		}
		if (value instanceof Timestamp time) {
			return time.toInstant();
		}
		if (value instanceof Number number) {
			return (number.doubleValue() == number.intValue()) ? Integer.valueOf(number.intValue()) : number;
		}
		return (value == null || value instanceof Boolean || value instanceof UUID) ? value : value.toString();
	}

	public int count() {
		return this.rows.size();
	}

	/** The values of the first column. */
	public List<Object> column() {
		return this.rows.stream().map((row) -> row.get(0)).toList();
	}

	public List<Object> column(String name) {
		return this.rows.stream().map((row) -> row.get(this.names.indexOf(name))).toList();
	}

	/** The only row: the given columns, or all. */
	public List<Object> row(String... columns) {
		assertThat(this.rows).as("rows").hasSize(1);
		return (columns.length > 0) ? Stream.of(columns).map((name) -> column(name).get(0)).toList() : this.rows.get(0);
	}

	/** The first column of the only row. */
	public Object value() {
		return row().get(0);
	}

	public Object value(String column) {
		return row(column).get(0);
	}

}
