package dev.workhorse.autoconfigure.actuate;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.Audit;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The first view of somebody on call, in a busy shop. Makes the pictures of the README:
 * {@code -Dworkhorse.pictures=../docs/images} puts them there.
 */
@Tag(Kind.BROWSER)
class OverviewIntegrationTests {

	private static final Path PICTURES = Path.of(System.getProperty("workhorse.pictures", "target"));

	@RegisterExtension
	private static final PageFixture page = new PageFixture(BusyShop.class, "spring.profiles.active=production",
			"workhorse.worker.name=shop-7f9c", "workhorse.worker.queues.billing.concurrency=4",
			"workhorse.worker.queues.search.concurrency=10");

	private final Browser browser = page.browser();

	@AfterEach
	void showScrollbars() throws Exception {
		this.browser.call("Emulation.setScrollbarsHidden", Map.of("hidden", false));
	}

	@Test
	void overviewSaysWhatNeedsSomebodyAndHowTheHourWent() throws Exception {
		// Without a known run, its handlers would count as hanging after 30 seconds.
		page.bean(JdbcTemplate.class).update("""
				insert into workhorse.longest_run (type, run_ms, noted_at)
				values ('search.index', 3600000, workhorse.clock())""");
		BusyShop.fill(page.context());
		this.browser.call("Emulation.setScrollbarsHidden", Map.of("hidden", true));
		assertThat(page.open("").awaitText("18 failed jobs")).contains("Three issues need attention",
				"17 × invoice.capture failed", "1 × label.print failed", "search is", "302 ready, 10 running",
				"jobs succeeded in the last hour", "Requests in the last hour");
		// The count in the navigation comes from a request of its own.
		this.browser.awaitText("Failed 18");
		takePictures();
		this.browser.look(390, 800, false);
		assertThat(this.browser.run("document.documentElement.scrollWidth").asInt()).isLessThanOrEqualTo(390);

		page.open("nodes");
		awaitBadge("18");
		this.browser.click("Overview");
		this.browser.awaitText("1 × label.print failed");
		page.bean(OperatorJobs.class)
			.dismissAll(DeadLetterFilter.all().ofType("label.print"), new Audit("ada", "printed by hand"), false);
		awaitBadge("17");
	}

	private void takePictures() throws Exception {
		Files.createDirectories(PICTURES);
		for (boolean dark : new boolean[] { false, true }) {
			this.browser.look(1240, 889, dark);
			Path picture = PICTURES.resolve((dark) ? "page-dark.png" : "page.png");
			this.browser.picture(picture);
			assertThat(picture).isNotEmptyFile();
		}
	}

	private void awaitBadge(String count) {
		Polling.await("the count of failed jobs in the menu")
			.until(() -> this.browser.run("document.querySelector('nav b')?.textContent ?? 'none'").asText(),
					count::equals);
	}

}
