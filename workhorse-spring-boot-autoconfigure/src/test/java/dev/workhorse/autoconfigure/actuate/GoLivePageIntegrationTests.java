package dev.workhorse.autoconfigure.actuate;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.autoconfigure.ExtrasOnRequest;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The go-live check under Nodes.
 */
@Tag(Kind.BROWSER)
class GoLivePageIntegrationTests {

	@RegisterExtension
	static final PageFixture page = new PageFixture(Shop.class, ExtrasOnRequest.JPA, "workhorse.worker.name=shop@web-1",
			"workhorse.go-live.accept=metrics");

	@Test
	void openChecksComeFirstWithTheirFixes() throws Exception {
		Browser browser = page.open("nodes");
		assertThat(browser.awaitText("open on shop@web-1"))
			.containsSubsequence("Go-live check", "pool is open", "spring.datasource.hikari.maximum-pool-size=20",
					"1 accepted", " met")
			.doesNotContain("No meter registry", "Prometheus");
		browser.click("1 accepted");
		browser.awaitText("no alert tells you");
		browser.run("document.querySelectorAll('.go-live details').forEach((list) => { list.open = true; })");
		page.inspect("go-live");
		browser.run("document.querySelector('.go-live li:nth-last-child(2)').scrollIntoView()");
		page.inspect("go-live-end");
	}

	@Test
	void snippetIsCopiedOrElseSelected() throws Exception {
		String snippet = "spring.jpa.open-in-view=false";
		Browser browser = page.open("nodes");
		browser.awaitText(snippet);
		browser.run("navigator.clipboard.writeText = async (text) => { window.copied = text; }; true");
		browser.click("Copy");
		browser.awaitText("Copied");
		assertThat(browser.run("window.copied").asText()).isEqualTo(snippet);
		browser.run("Object.defineProperty(navigator, 'clipboard', { value: undefined }); true");
		browser.click("Copied");
		browser.awaitText("Selected");
		assertThat(browser.run("getSelection().toString()").asText()).isEqualTo(snippet);
	}

	@Test
	void checkAgainShowsWhatHasChangedAndSurvivesAFailure() throws Exception {
		Browser browser = page.open("nodes");
		browser.awaitText("pool is open");
		browser
			.run("""
					window.online = window.fetch;
					window.fetch = (url, options) => String(url).includes('go-live') ? Promise.reject(new TypeError()) : online(url, options);
					true""");
		browser.click("Check again");
		assertThat(browser.awaitText("The check did not run. The application is not responding."))
			.contains("shop@web-1");
		browser.run("window.fetch = window.online; true");
		HikariDataSource pool = page.bean(HikariDataSource.class);
		int size = pool.getMaximumPoolSize();
		pool.setMaximumPoolSize(20);
		try {
			browser.click("Check again");
			assertThat(browser.awaitText("socket-timeout is open")).doesNotContain("pool is open", "did not run");
		}
		finally {
			pool.setMaximumPoolSize(size);
		}
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Shop {

		@JobHandler(value = "book", transactional = true)
		void book(String order) {
		}

	}

}
