package dev.workhorse.autoconfigure.actuate;

import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application with its own database, seen in the shared browser. Actions are allowed
 * and values are shown. A test fails if the browser logs an error.
 */
final class PageFixture implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {

	private final Class<?> application;

	private final String[] properties;

	private TestDatabase database;

	private ConfigurableApplicationContext context;

	private Browser browser;

	PageFixture(Class<?> application, String... properties) {
		this.application = application;
		this.properties = properties;
	}

	@Override
	public void beforeAll(ExtensionContext test) throws Exception {
		Assumptions.assumeTrue(Browser.isPresent(), "There is no Chromium to look at the page with");
		this.browser = Browser.shared();
		this.browser.takeComplaints();
		this.database = TestJobStore.migratedDatabase();
		this.context = PageApplication.builder(this.application, this.database)
			.properties("management.endpoint.workhorse.access=unrestricted",
					"management.endpoint.workhorse.show-values=always")
			.properties(this.properties)
			.run();
	}

	@Override
	public void afterEach(ExtensionContext test) throws Exception {
		this.browser.open("about:blank");
		assertThat(this.browser.takeComplaints()).isEmpty();
	}

	@Override
	public void afterAll(ExtensionContext test) throws Exception {
		if (this.context != null) {
			this.browser.open("about:blank");
			this.context.close();
		}
		if (this.database != null) {
			this.database.close();
		}
	}

	ConfigurableApplicationContext context() {
		return this.context;
	}

	TestDatabase database() {
		return this.database;
	}

	Browser browser() {
		return this.browser;
	}

	<T> T bean(Class<T> type) {
		return this.context.getBean(type);
	}

	/**
	 * Open a view, such as {@code overview} or {@code job/<id>}. The page is loaded anew,
	 * because it would keep showing the previous view until this one has its data.
	 */
	Browser open(String view) throws Exception {
		this.browser.open("about:blank");
		this.browser.look(1280, 900, false);
		this.browser.open(PageApplication.address(this.context, view));
		return this.browser;
	}

	/**
	 * Choose "More" for each issue, and return the text of the page.
	 */
	String unfoldIssues() throws Exception {
		this.browser.run("document.querySelectorAll('.folded .unfold').forEach((button) => button.click())");
		return this.browser.awaitText("Less");
	}

	/**
	 * Answer the open dialog as "ada" with the reason "ticket 4711".
	 */
	void confirm(String button) throws Exception {
		this.browser.fill("Your name", "ada");
		this.browser.fill("Reason", "ticket 4711");
		this.browser.click(button);
	}

	/**
	 * Confirm an action that keeps no reason, as "ada" if it keeps a name.
	 */
	void confirmWithoutReason(String button) throws Exception {
		Polling.await("a dialog")
			.until(() -> this.browser.run("Boolean(document.querySelector('dialog[open]'))").asBoolean());
		assertThat(this.browser.run("Boolean(document.querySelector('dialog[open] [name=reason]'))").asBoolean())
			.as("the dialog asks for a reason")
			.isFalse();
		if (this.browser.run("Boolean(document.querySelector('dialog[open] [name=by]'))").asBoolean()) {
			this.browser.fill("Your name", "ada");
		}
		this.browser.click(button);
	}

	/**
	 * Confirm an action on many jobs, and close its dialog once it is done. If a test
	 * leaves the page before that, the tab continues the action in the next test.
	 */
	void completeBulkAction(String button) throws Exception {
		confirm(button);
		this.browser.click("Close");
	}

	/**
	 * Assert that the view is accessible and fits a phone, and take screenshots.
	 */
	void inspect(String name) throws Exception {
		this.browser.look(390, 900, true);
		this.browser.screenshot(name + "-390");
		assertThat(this.browser.run("""
				[...document.querySelectorAll('html, nav, .table')]
				  .filter((part) => part.scrollWidth > Math.min(390, part.clientWidth))
				  .map((part) => part.ariaLabel ?? part.tagName)""")).as("parts that are cut off at 390 px").isEmpty();
		this.browser.look(1280, 900, false);
		this.browser.screenshot(name + "-1280");
		this.browser.assertAccessible();
	}

}
