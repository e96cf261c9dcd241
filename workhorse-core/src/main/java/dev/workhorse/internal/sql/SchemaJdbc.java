package dev.workhorse.internal.sql;

import java.sql.ResultSet;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.dao.support.DataAccessUtils;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.ResultSetExtractor;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Runs statements in one schema, each by itself or several in a transaction.
 */
public final class SchemaJdbc {

	private static final SqlStatement READ_CLOCK = SqlStatement.load(SchemaJdbc.class, "read-clock.sql");

	private static final SqlStatement TRY_LOCK = SqlStatement.load(SchemaJdbc.class, "try-lock.sql");

	private static final SqlStatement SHARE_LOCK = SqlStatement.load(SchemaJdbc.class, "share-lock.sql");

	private final DataSource dataSource;

	private final JdbcTemplate jdbc;

	private final String schema;

	private final StatementForm form;

	public SchemaJdbc(DataSource dataSource, String schema) {
		this(dataSource, schema, DistributedSchemas.INSTALLED.map((module) -> module.formFor(schema))
			.orElse((statement, jdbc) -> statement.inSchema(schema)));
	}

	private SchemaJdbc(DataSource dataSource, String schema, StatementForm form) {
		this.dataSource = dataSource;
		this.jdbc = new JdbcTemplate(dataSource);
		this.schema = schema;
		this.form = form;
	}

	/**
	 * Reach the same store through other connections.
	 */
	public SchemaJdbc on(DataSource other) {
		return new SchemaJdbc(other, this.schema, this.form);
	}

	public JdbcTemplate template() {
		return this.jdbc;
	}

	public String schema() {
		return this.schema;
	}

	public <T extends @Nullable Object> List<T> query(SqlStatement statement, SqlParameterSource values,
			RowMapper<T> row) {
		return this.form.of(statement, this.jdbc).query(this.jdbc, values, row);
	}

	/**
	 * Run a statement that answers with one row.
	 */
	public <T> T queryOne(SqlStatement statement, SqlParameterSource values, RowMapper<T> row) {
		return DataAccessUtils.requiredSingleResult(query(statement, values, row));
	}

	/**
	 * Run a statement whose rows make one answer.
	 */
	public <T> T extract(SqlStatement statement, SqlParameterSource values, ResultSetExtractor<T> rows) {
		return this.form.of(statement, this.jdbc).extract(this.jdbc, values, rows);
	}

	public void forEachRow(SqlStatement statement, SqlParameterSource values, RowCallbackHandler action) {
		SqlStatement inSchema = this.form.of(statement, this.jdbc);
		this.jdbc.query(inSchema.textToSend(), inSchema.bind(values), action);
	}

	public int update(SqlStatement statement, SqlParameterSource values) {
		return this.form.of(statement, this.jdbc).update(this.jdbc, values);
	}

	/**
	 * Read the clock that all statements go by.
	 * @return the time
	 */
	public Instant now() {
		return queryOne(READ_CLOCK, new MapSqlParameterSource(), (row, index) -> SqlValues.instant(row, "at"));
	}

	/**
	 * Take a lock until the transaction ends, so that only one node does something.
	 * @param work what is to be done
	 * @return whether nobody else has the lock
	 */
	public boolean tryLock(String work) {
		return queryOne(TRY_LOCK, lockName(work), (row, index) -> row.getBoolean("locked"));
	}

	/**
	 * Wait for the holder of {@link #tryLock}, then keep that work from starting until
	 * the transaction ends. Callers of this method do not wait for each other.
	 */
	public void holdOff(String work) {
		extract(SHARE_LOCK, lockName(work), ResultSet::next);
	}

	private SqlParameterSource lockName(String work) {
		return new MapSqlParameterSource("name", "workhorse %s of %s".formatted(work, this.schema));
	}

	/**
	 * Run several statements in one transaction.
	 */
	public <T> T inTransaction(Supplier<T> work) {
		TransactionTemplate transaction = new TransactionTemplate(new JdbcTransactionManager(this.dataSource));
		return Objects.requireNonNull(transaction.execute((status) -> work.get()));
	}

}
