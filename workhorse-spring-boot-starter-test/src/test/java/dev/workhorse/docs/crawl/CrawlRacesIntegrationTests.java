package dev.workhorse.docs.crawl;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.Race;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the open group of {@code docs/learning/workflows.md} on worker threads, with more
 * members than one check can wait for.
 */
@Tag(Kind.PROCESS)
@JdbcTest
@Transactional(propagation = Propagation.NOT_SUPPORTED)
@AutoConfigureWorkhorse(workers = true)
@ContextConfiguration(classes = { OpenGroups.class, Crawler.class, FakeSite.class, CrawlTables.class })
class CrawlRacesIntegrationTests {

	@Autowired
	private CrawlTables tables;

	@BeforeEach
	void createTables() throws IOException {
		this.tables.create();
	}

	@AfterEach
	void dropTables() {
		this.tables.drop();
	}

	@Test
	void pagesThatSeveralMembersFindAtOnceAreCountedOnce(@Autowired Crawler crawler, @Autowired FakeSite site,
			@Autowired JobTester jobs) {
		List<String> products = IntStream.range(0, 1_100).mapToObj((number) -> "/product/" + number).toList();
		products.forEach((product) -> site.pages.put(product, List.of("/")));
		site.pages.put("/", List.of("/new", "/sale"));
		site.pages.put("/new", products.subList(0, 600));
		site.pages.put("/sale", products.subList(500, 1_100));

		assertThat(Race.of(4).run((thread) -> {
			crawler.start("shop");
			return thread;
		}).failures()).isEmpty();

		Polling.await("the callback").until(() -> !this.tables.reports().isEmpty());
		jobs.awaitDone(Polling.TIMEOUT);
		assertThat(this.tables.reports()).containsExactly("shop: 1103 of 1103 pages");
	}

}
