package dev.workhorse.docs;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

import javax.sql.DataSource;

import dev.workhorse.handler.JobHandler;
import dev.workhorse.recurring.Recurring;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.stereotype.Component;

/**
 * The recurring job of "Rebuild two indexes every week".
 */
// tag::rebuild[]
@Component
class IndexRebuild {

	private final DataSource dataSource;

	private final String owner;

	private final String password;

	IndexRebuild(DataSource dataSource, @Value("${spring.flyway.user:}") String owner,
			@Value("${spring.flyway.password:${spring.datasource.password:}}") String password) {
		this.dataSource = dataSource;
		this.owner = owner;
		this.password = password;
	}

	@JobHandler(value = "indexes.rebuild", executionTimeout = "6h")
	@Recurring(cron = "0 0 3 * * SUN", zone = "UTC")
	void rebuild() throws SQLException {
		try (Connection connection = connectAsOwner()) {
			connection.setAutoCommit(true);
			JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
			// an interrupted try leaves an invalid copy behind
			List<String> leftovers = jdbc.queryForList("""
					select indexname from pg_indexes
					where schemaname = 'workhorse' and indexname ~ '^(job_tags|event_payload)_idx_cc(new|old)[0-9]*$'
					""", String.class);
			leftovers.forEach((index) -> jdbc.execute("drop index concurrently if exists workhorse." + index));
			jdbc.execute("reindex index concurrently workhorse.job_tags_idx");
			jdbc.execute("reindex index concurrently workhorse.event_payload_idx");
		}
	}

	private Connection connectAsOwner() throws SQLException {
		if (this.owner.isEmpty()) {
			return this.dataSource.getConnection();
		}
		try (Connection pooled = this.dataSource.getConnection()) {
			return DriverManager.getConnection(pooled.getMetaData().getURL(), this.owner, this.password);
		}
	}

}
// end::rebuild[]
