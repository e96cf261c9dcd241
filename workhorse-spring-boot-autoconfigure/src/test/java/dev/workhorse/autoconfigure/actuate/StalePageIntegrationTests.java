package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The page does not say that all is well once it gets no more answers.
 */
@Tag(Kind.BROWSER)
class StalePageIntegrationTests {

	private static final String WELL = "Everything is on time";

	private static final String UNKNOWN = "The current state is unknown";

	@RegisterExtension
	private static final PageFixture page = new PageFixture(Shop.class);

	private Browser browser;

	@BeforeEach
	void openTheOverview() throws Exception {
		page.bean(Queue.class).enqueue("mail", "later", EnqueueOptions.defaults().delay(Duration.ofDays(1)));
		this.browser = page.open("");
		this.browser.awaitText(WELL);
		// The test decides when the page's timers and timeouts are over.
		this.browser.run("""
				window.timers = new Map();
				window.timeouts = [];
				const { setTimeout: set, clearTimeout: clear } = window;
				window.setTimeout = (run, ms) => {
				  const id = set(ms >= 3000 ? () => {} : run, ms);
				  return ms >= 3000 && timers.set(id, { run, ms }), id;
				};
				window.clearTimeout = (id) => (timers.delete(id), clear(id));
				window.runTimer = () => [...timers].sort((a, b) => a[1].ms - b[1].ms).slice(0, 1)
				  .forEach(([id, { run }]) => (timers.delete(id), run()));
				AbortSignal.timeout = () => timeouts[timeouts.push(new AbortController()) - 1].signal;
				dispatchEvent(new Event('popstate'))""");
		Polling.await("the refresh and the expiry").until(() -> this.browser.run("timers.size").asInt() == 2);
	}

	@AfterEach
	void letRequestsPass() throws Exception {
		this.browser.call("Fetch.disable", Map.of());
	}

	@Test
	void requestThatHangsEndsTheVerdictAndThenTimesOut() throws Exception {
		this.browser.call("Fetch.enable", Map.of("patterns", List.of(Map.of("urlPattern", "*/issues"))));
		this.browser.run("runTimer(); runTimer()");
		assertThat(this.browser.awaitText(UNKNOWN)).contains("The last update was at").doesNotContain(WELL);

		this.browser.run("timeouts.forEach((timeout) => timeout.abort())");
		assertThat(this.browser.awaitText("The application is not responding.")).doesNotContain(WELL);
		page.inspect("stale");

		letRequestsPass();
		this.browser.run("runTimer()");
		assertThat(this.browser.awaitText(WELL)).doesNotContain(UNKNOWN, "not responding");
	}

	@Test
	void refreshThatFailsEndsTheVerdictAtOnce() throws Exception {
		this.browser.run("window.fetch = () => Promise.reject(new TypeError('Failed to fetch')); runTimer()");
		assertThat(this.browser.awaitText("The application is not responding.")).contains(UNKNOWN).doesNotContain(WELL);
	}

	@Test
	void hiddenTabDoesNotKeepItsVerdict() throws Exception {
		this.browser.run("""
				Object.defineProperty(document, 'hidden', { value: true });
				[...timers.values()].forEach(({ run }) => run())""");
		assertThat(this.browser.awaitText(UNKNOWN)).doesNotContain(WELL);
	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	static class Shop {

		@JobHandler("mail")
		void mail(String text) {
		}

	}

}
