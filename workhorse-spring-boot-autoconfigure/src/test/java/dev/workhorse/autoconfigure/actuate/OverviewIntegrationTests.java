package dev.workhorse.autoconfigure.actuate;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.Audit;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The first view of somebody on call, in a busy shop. Makes the pictures of the README:
 * {@code -Dworkhorse.pictures=../docs/images} puts them there.
 */
@EnabledIf(value = "dev.workhorse.testsupport.Browser#isPresent",
		disabledReason = "There is no Chromium to look at the page with")
@Tag(Kind.BROWSER)
class OverviewIntegrationTests {

	private static final Path PICTURES = Path.of(System.getProperty("workhorse.pictures", "target"));

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	@Test
	void overviewSaysWhatNeedsSomebodyAndHowTheHourWent() throws Exception {
		try (ConfigurableApplicationContext shop = BusyShop.start(database); Browser browser = new Browser()) {
			// Without a known run, its handlers would count as hanging after 30 seconds.
			shop.getBean(JdbcTemplate.class).update("""
					insert into workhorse.longest_run (type, run_ms, noted_at)
					values ('search.index', 3600000, workhorse.clock())""");
			BusyShop.fill(shop);
			Files.createDirectories(PICTURES);
			browser.call("Emulation.setScrollbarsHidden", Map.of("hidden", true));
			for (boolean dark : new boolean[] { false, true }) {
				browser.look(1240, 889, dark);
				browser.open("about:blank");
				browser.open(WorkhorsePageIntegrationTests.address(shop, ""));
				assertThat(browser.awaitText("18 failed jobs")).contains("Three issues need attention",
						"17 × invoice.capture failed", "1 × label.print failed", "search is", "302 ready, 10 running",
						"jobs succeeded in the last hour", "Requests in the last hour");
				// The count in the navigation comes from a request of its own.
				browser.awaitText("Failed 18");
				Path picture = PICTURES.resolve((dark) ? "page-dark.png" : "page.png");
				browser.picture(picture);
				assertThat(picture).isNotEmptyFile();
			}
			browser.look(390, 800, false);
			assertThat(browser.run("document.documentElement.scrollWidth").asInt()).isLessThanOrEqualTo(390);
			browser.open("about:blank");
			browser.open(WorkhorsePageIntegrationTests.address(shop, "nodes"));
			awaitBadge(browser, "18");
			browser.click("Overview");
			browser.awaitText("1 × label.print failed");
			shop.getBean(OperatorJobs.class)
				.dismissAll(DeadLetterFilter.all().ofType("label.print"), new Audit("ada", "printed by hand"), false);
			awaitBadge(browser, "17");
			assertThat(browser.takeComplaints()).isEmpty();
		}
	}

	private static void awaitBadge(Browser browser, String count) {
		Polling.await("the count of failed jobs in the menu")
			.until(() -> browser.run("document.querySelector('nav b')?.textContent ?? 'none'").asText(), count::equals);
	}

}
