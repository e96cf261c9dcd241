package dev.workhorse.docs.crawl;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.CrashTest;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.test.context.ContextConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the open group of {@code docs/learning/workflows.md}, one job at a time.
 */
@JdbcTest
@AutoConfigureWorkhorse(strict = true)
@ContextConfiguration(classes = { OpenGroups.class, Crawler.class, FakeSite.class, CrawlTables.class })
@Tag(Kind.DOCS)
class CrawlIntegrationTests {

	private static final Audit AUDIT = new Audit("ada", "Ticket 17");

	private static final Duration ALL_RETRIES = Duration.ofHours(1);

	private static final JobFilter PAGES = JobFilter.all().ofType("crawl.page");

	@Autowired
	private Crawler crawler;

	@Autowired
	private FakeSite site;

	@Autowired
	private CrawlTables tables;

	@Autowired
	private JobTester jobs;

	@Autowired
	private Jobs operations;

	@BeforeEach
	void buildSiteWithCyclesAndAMissingPage() throws IOException {
		this.tables.create();
		this.site.pages.clear();
		this.site.pages.putAll(
				Map.of("/", List.of("/", "/tea", "/tea"), "/tea", List.of("/", "/gone", "/cups"), "/cups", List.of()));
	}

	@CrashTest
	void callbackRunsOnceWithExactCounts() {
		this.crawler.start("shop");
		this.jobs.ignoringFailures().advance(ALL_RETRIES);
		assertThat(this.tables.reports()).containsExactly("shop: 3 of 4 pages");
		assertThat(this.jobs).hasEnqueued("crawl.page").times(4);
	}

	@Test
	void callbackWaitsForTheRetryOfAMemberAndForWhatThatAdds() {
		this.crawler.start("shop");
		this.jobs.ignoringFailures().runDue();
		assertThat(this.tables.reports()).isEmpty();
		this.site.pages.put("/gone", List.of("/back"));
		this.site.pages.put("/back", List.of("/tea"));
		this.jobs.advance(ALL_RETRIES);
		assertThat(this.tables.reports()).containsExactly("shop: 5 of 5 pages");
	}

	@Test
	void repeatStartsNothingEvenAfterTheKeysHaveExpired() {
		this.crawler.start("shop");
		this.crawler.start("shop");
		this.jobs.ignoringFailures().advance(Duration.ofDays(400));
		this.crawler.start("shop");
		assertThat(this.jobs.runDue()).isZero();
		assertThat(this.tables.reports()).containsExactly("shop: 3 of 4 pages");
	}

	@Test
	void groupsWithTheSameMembersAreCountedApart() {
		this.crawler.start("monday");
		this.crawler.start("tuesday");
		this.jobs.ignoringFailures().advance(ALL_RETRIES);
		assertThat(this.tables.reports()).containsExactlyInAnyOrder("monday: 3 of 4 pages", "tuesday: 3 of 4 pages");
	}

	@Test
	void memberThatWasPurgedBeforeItsCheckCountsAsUnsuccessful() {
		this.crawler.start("shop");
		this.operations.completeBulk(this.operations.prepareBulk(BulkAction.purge(), JobSearch.of(PAGES)).id(), AUDIT);
		this.jobs.runDue();
		assertThat(this.tables.reports()).containsExactly("shop: 0 of 1 pages");
	}

	@Test
	void retryAfterTheEndRunsWhatItAddsButNoSecondCallback() {
		this.crawler.start("shop");
		this.jobs.ignoringFailures().advance(ALL_RETRIES);
		this.site.pages.put("/gone", List.of("/", "/back"));
		this.site.pages.put("/back", List.of());
		UUID dead = this.operations.stream(JobSearch.of(PAGES.in(JobState.FAILED))).findFirst().orElseThrow().id();
		this.operations.retry(dead, "ticket-17", AUDIT);
		assertThat(this.jobs.runDue()).isEqualTo(2);
		assertThat(this.tables.reports()).containsExactly("shop: 3 of 4 pages");
	}

}
