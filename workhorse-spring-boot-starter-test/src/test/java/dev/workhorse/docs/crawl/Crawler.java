package dev.workhorse.docs.crawl;

import dev.workhorse.docs.crawl.OpenGroups.Member;
import dev.workhorse.docs.crawl.OpenGroups.Tally;
import dev.workhorse.handler.JobHandler;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The crawl of {@code docs/learning/workflows.md}.
 */
class Crawler {

	private final OpenGroups groups;

	private final FakeSite site;

	private final JdbcTemplate jdbc;

	Crawler(OpenGroups groups, FakeSite site, JdbcTemplate jdbc) {
		this.groups = groups;
		this.site = site;
		this.jdbc = jdbc;
	}

	// tag::crawl[]
	void start(String crawl) {
		this.groups.open(crawl, "crawl.page", "/", "crawl.done");
	}

	@JobHandler(value = "crawl.page", maxAttempts = 3)
	void visit(Member page) {
		this.groups.add(page.group(), "crawl.page", this.site.linksOn(page.id()));
	}

	@JobHandler(value = "crawl.done", transactional = true)
	void done(Tally pages) {
		this.jdbc.update("insert into crawl_report values (?)",
				"%s: %d of %d pages".formatted(pages.group(), pages.succeeded(), pages.members()));
	}
	// end::crawl[]

}
