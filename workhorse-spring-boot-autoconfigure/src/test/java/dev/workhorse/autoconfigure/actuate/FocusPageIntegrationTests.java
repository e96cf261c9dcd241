package dev.workhorse.autoconfigure.actuate;

import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the keyboard's focus survives dialogs and updates.
 */
@Tag(Kind.BROWSER)
class FocusPageIntegrationTests {

	private static final Audit AUDIT = new Audit("ada", "test");

	@RegisterExtension
	static final PageFixture page = new PageFixture(Shop.class);

	private final Jobs jobs = page.bean(Jobs.class);

	private final Queue queue = page.bean(Queue.class);

	private Browser browser;

	// A tab without a window gets no focus events otherwise.
	@BeforeEach
	void focusTheTab() throws Exception {
		Browser.shared().call("Emulation.setFocusEmulationEnabled", Map.of("enabled", true));
	}

	@AfterEach
	void resume() {
		this.jobs.pauses().forEach((pause) -> this.jobs.resume(pause.queue()));
	}

	@ParameterizedTest
	@ValueSource(strings = { "Pause…", "Change limits", "Remove waiting jobs…" })
	void escapeAndGoBackReturnToTheButton(String button) throws Exception {
		this.browser = page.open("queue/default");
		open(button);
		this.browser.press("Escape", 27);
		awaitFocus(button);
		open(button);
		this.browser.run("document.querySelector('dialog .buttons [type=button]').click()");
		awaitFocus(button);
	}

	@ParameterizedTest
	@ValueSource(strings = { "Change limits", "Remove waiting jobs…" })
	void dialogEndsBeforeTheBrowserReportsItsEnd(String button) throws Exception {
		this.browser = page.open("queue/default");
		this.browser.awaitText(button);
		this.browser.withholdCloseEvents();
		open(button);
		this.browser.press("Escape", 27);
		awaitFocus(button);
		assertThat(countDialogs()).as("dialogs after Escape").isZero();
		open(button);
		this.browser.run("document.querySelector('dialog .buttons [type=button]').click()");
		awaitFocus(button);
		assertThat(countDialogs()).as("dialogs after the button").isZero();
	}

	@Test
	void dialogStaysOpenIfTheBrowserReportsTheEndOfTheLastOneLate() throws Exception {
		this.browser = page.open("queue/default");
		open("Pause…");
		this.browser.fill("Reason", "ticket 4711");
		this.browser.run("""
				document.querySelector('dialog').close();
				[...document.querySelectorAll('button')].find(({ innerText }) => innerText === 'Pause…').click();
				requestAnimationFrame(() => requestAnimationFrame(() => { window.reported = true; }))""");
		Polling.await("two frames").until(() -> this.browser.run("window.reported === true").asBoolean());
		assertThat(this.browser.run("document.querySelector('dialog[open] [name=reason]')?.value === ''").asBoolean())
			.as("a dialog is open, without the reason of the last one")
			.isTrue();
	}

	@Test
	void buttonThatItsActionRemovesHandsOverToItsNeighbour() throws Exception {
		this.browser = page.open("queue/default");
		open("Pause…");
		page.confirm("Pause");
		awaitFocus("Resume…");
	}

	@Test
	void destructiveButtonNeverTakesOverFromAnother() throws Exception {
		this.jobs.pause("idle", AUDIT);
		this.queue.enqueue("unhandled", 1, EnqueueOptions.defaults().queue("idle"));
		this.browser = page.open("queue/idle");
		open("Resume…");
		page.confirmWithoutReason("Resume");
		awaitFocus("Pause…");
		this.jobs.purge("idle", AUDIT);
	}

	@Test
	void buttonThatDisappearsBehindItsDialogHandsOver() throws Exception {
		this.jobs.pause("default", AUDIT);
		this.browser = page.open("queue/default");
		open("Resume…");
		this.jobs.resume("default");
		update();
		this.browser.awaitText("Pause…");
		this.browser.press("Escape", 27);
		awaitFocus("Pause…");
	}

	@Test
	void focusStaysInARunningDialogAndThenGoesToTheNextRow() throws Exception {
		for (String type : List.of("first", "second")) {
			UUID job = this.queue.enqueue(type, 1);
			Polling.await("a dead letter").until(() -> this.jobs.find(job).orElseThrow().state() == JobState.FAILED);
		}
		this.browser = page.open("failed");
		open("Dismiss…");
		this.browser.fill("Your name", "ada");
		this.browser.fill("Reason", "ticket 4711");
		this.browser.press("Enter", 13);
		this.browser.awaitText("1 job dismissed.");
		awaitFocus("Close");
		this.browser.press("Enter", 13);
		Polling.await("one row")
			.until(() -> this.browser.run("document.querySelectorAll('td.buttons').length").asInt() == 1);
		awaitFocus("Dismiss…");
	}

	@ParameterizedTest
	@ValueSource(strings = { "a", "b" })
	void updateThatReordersTheRowsKeepsTheFocus(String focused) throws Exception {
		this.jobs.pause("a", AUDIT);
		this.jobs.pause("b", AUDIT);
		this.browser = page.open("");
		this.browser.awaitText("the queue a");
		this.browser.run("""
				[...document.querySelectorAll('.pauses tr')].find((row) => row.innerText.startsWith('the queue %s'))
				  .querySelector('button').focus()""".formatted(focused));
		UUID job = this.queue.enqueue("first", 1, EnqueueOptions.defaults().queue("b"));
		update();
		Polling.await("the new order")
			.untilAsserted(() -> assertThat(this.browser.text()).containsSubsequence("the queue b", "the queue a"));
		this.jobs.cancel(job, AUDIT);
		assertThat(this.browser.run("document.activeElement.closest('tr')?.innerText").asText())
			.startsWith("the queue " + focused);
	}

	private void open(String button) throws Exception {
		this.browser.awaitText(button);
		this.browser
			.run("[...document.querySelectorAll('button')].find(({ innerText }) => innerText.startsWith('%s')).focus()"
				.formatted(button));
		this.browser.press("Enter", 13);
		Polling.await("a dialog")
			.until(() -> this.browser.run("Boolean(document.activeElement.closest('dialog[open]'))").asBoolean());
	}

	private int countDialogs() throws Exception {
		return this.browser.run("document.querySelectorAll('dialog').length").asInt();
	}

	private void update() throws Exception {
		this.browser.run("dispatchEvent(new Event('popstate'))");
	}

	private void awaitFocus(String button) {
		Polling.await("the focus on " + button)
			.until(() -> this.browser.run("document.activeElement.closest('button')?.innerText").asText(),
					(text) -> text.startsWith(button));
	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	static class Shop {

		@JobHandler("first")
		void first(int number) {
			throw new PermanentFailureException("No such customer");
		}

		@JobHandler("second")
		void second(int number) {
			throw new PermanentFailureException("No such product");
		}

	}

}
