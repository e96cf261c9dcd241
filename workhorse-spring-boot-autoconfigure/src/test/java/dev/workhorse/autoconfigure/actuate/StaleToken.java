package dev.workhorse.autoconfigure.actuate;

import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Polling;
import org.jspecify.annotations.NullMarked;

/**
 * Ends the session while a CSRF token is on its way to the page, as on a slow network.
 */
@NullMarked
final class StaleToken {

	private static final String HOLD_NEXT_TOKEN = """
			{
			  const send = window.fetch;
			  window.fetch = async (url, options) => {
			    const response = await send(url, options);
			    if (url.pathname.endsWith('/page/csrf')) {
			      window.fetch = send;
			      await new Promise((release) => { window.releaseToken = release; });
			    }
			    return response;
			  };
			}
			true""";

	private StaleToken() {
	}

	/**
	 * Cancel the job that the page shows with such a token.
	 * @return the message about the action
	 */
	static String cancel(Browser browser) throws Exception {
		browser.awaitText("Cancel…");
		browser.run(HOLD_NEXT_TOKEN);
		browser.click("Cancel…");
		Polling.await("the dialog's token").until(() -> browser.run("'releaseToken' in window").asBoolean());
		browser.endSession();
		browser.confirm("Cancel the job", "ordered twice");
		browser.awaitText("Working…");
		browser.run("releaseToken()");
		return browser.awaitMessage();
	}

}
