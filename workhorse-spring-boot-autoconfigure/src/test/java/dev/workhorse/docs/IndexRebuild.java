package dev.workhorse.docs;

import java.util.List;

import dev.workhorse.handler.JobHandler;
import dev.workhorse.recurring.Recurring;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.stereotype.Component;

/**
 * The recurring job of "Rebuild two indexes every week".
 */
// tag::rebuild[]
@Component
class IndexRebuild {

	private final JdbcTemplate jdbc;

	IndexRebuild(@Value("${spring.datasource.url}") String url,
			@Value("${spring.flyway.user:${spring.datasource.username}}") String owner,
			@Value("${spring.flyway.password:${spring.datasource.password}}") String password) {
		this.jdbc = new JdbcTemplate(new DriverManagerDataSource(url, owner, password));
	}

	@JobHandler(value = "indexes.rebuild", executionTimeout = "6h")
	@Recurring(cron = "0 0 3 * * SUN", zone = "UTC")
	void rebuild() {
		// an interrupted try leaves an invalid copy behind
		List<String> leftovers = this.jdbc.queryForList("""
				select indexname from pg_indexes
				where schemaname = 'workhorse' and indexname ~ '^(job_tags|event_payload)_idx_cc(new|old)[0-9]*$'
				""", String.class);
		leftovers.forEach((index) -> this.jdbc.execute("drop index concurrently if exists workhorse." + index));
		this.jdbc.execute("reindex index concurrently workhorse.job_tags_idx");
		this.jdbc.execute("reindex index concurrently workhorse.event_payload_idx");
	}

}
// end::rebuild[]
