package dev.workhorse.docs.crawl;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The tables that {@code docs/learning/workflows.md} shows, and one for the reports of
 * its callback.
 */
class CrawlTables {

	private final JdbcTemplate jdbc;

	CrawlTables(JdbcTemplate jdbc) {
		this.jdbc = jdbc;
	}

	void create() throws IOException {
		String page = Files.readString(Path.of("../docs/learning/workflows.md"));
		this.jdbc.execute(page.split("```sql", 2)[1].split("```", 2)[0]);
		this.jdbc.execute("create table crawl_report (text text)");
	}

	void drop() {
		this.jdbc.execute("drop table job_group, group_member, crawl_report");
	}

	List<String> reports() {
		return this.jdbc.queryForList("select text from crawl_report", String.class);
	}

}
