package dev.workhorse.autoconfigure.actuate;

import java.util.UUID;

import dev.workhorse.docs.TokenShop;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The page of an application whose API takes only bearer tokens.
 */
@EnabledIf(value = "dev.workhorse.testsupport.Browser#isPresent",
		disabledReason = "There is no Chromium to look at the page with")
@Tag(Kind.BROWSER)
class TokenLoginPageIntegrationTests {

	private static final String SIGNED_OUT = "You are signed out.";

	@AutoClose
	private static TokenShop withLogin;

	@AutoClose
	private static TokenShop withForwardedPort;

	private Browser browser;

	@BeforeAll
	static void startTheShops() throws Exception {
		withLogin = TokenShop.withLogin();
		withForwardedPort = TokenShop.withForwardedPort();
	}

	@BeforeEach
	void openBrowser() throws Exception {
		this.browser = Browser.shared();
		this.browser.look(1280, 900, false);
		this.browser.endSession();
	}

	@AfterEach
	void leavePage() throws Exception {
		this.browser.open("about:blank");
		assertThat(this.browser.takeComplaints()).noneMatch((complaint) -> complaint.contains("exceptionDetails"));
	}

	@Test
	void supportLooksAndAnOperatorActsAfterTheSessionHasEnded() throws Exception {
		UUID job = withLogin.enqueue();
		this.browser.open(withLogin.page() + "?job=" + job);
		this.browser.click("sam");
		assertThat(this.browser.awaitText("What happened")).contains("You have read-only access")
			.doesNotContain("Cancel…");

		this.browser.endSession();
		this.browser.awaitText(SIGNED_OUT);
		this.browser.assertAccessible();
		this.browser.screenshot("signed-out-1280");
		this.browser.look(390, 900, true);
		this.browser.screenshot("signed-out-390");
		this.browser.look(1280, 900, false);
		this.browser.click("Sign in");
		this.browser.click("grace");

		this.browser.click("Cancel…");
		assertThat(this.browser.awaitText("Recorded in the timeline as grace")).doesNotContain("Your name");
		this.browser.confirm("Cancel the job", "ordered twice");
		this.browser.awaitText("The job was cancelled.");
		this.browser.awaitText("by grace: ordered twice");
		this.browser.screenshot("signed-in-1280");
		assertThat(withLogin.actor(job)).isEqualTo("grace");
	}

	@Test
	void redirectToTheProviderIsToldApartFromAnOutage() throws Exception {
		try (TokenShop shop = TokenShop.withLogin(LoginOnly.class)) {
			UUID job = shop.enqueue();
			this.browser.open(shop.page() + "?job=" + job);
			this.browser.click("grace");
			this.browser.click("live");
			this.browser.click("Cancel…");
			this.browser.awaitText("Cancel the job?");
			countRequests();
			this.browser.endSession();
			this.browser.confirm("Cancel the job", "ordered twice");
			assertThat(this.browser.awaitText("Showing data from")).contains(SIGNED_OUT)
				.doesNotContain("not responding");
			assertThat(this.browser.run("document.querySelector('.message').innerText").asText()).contains(SIGNED_OUT);
			assertThat(shop.actor(job)).isNull();

			// The view fails with its first request. The others still start logins, which
			// would replace the one below.
			Polling.await("the other requests").until(() -> this.browser.run("requests").asInt() == 0);
			assertThat(this.browser.takeComplaints()).anyMatch((complaint) -> complaint.contains("/authorize"));
			assertThat(this.browser
				.run("import('%s/page/api.js').then((api) => api.get('jobs')).catch((error) => error.status)"
					.formatted(shop.page()))
				.asInt()).isEqualTo(401);
			assertThat(this.browser.takeComplaints()).as("further logins that the page started")
				.noneMatch((complaint) -> complaint.contains("/authorize"));

			this.browser.click("Sign in");
			this.browser.click("grace");
			this.browser.awaitText("Cancel…");
		}
		assertThat(this.browser.awaitText("The application is not responding.")).doesNotContain("Sign in");
	}

	@Test
	void tokenOfAnEndedSessionIsToldApartFromAMissingRole() throws Exception {
		cancelWithAStaleToken(withLogin);
	}

	@Test
	void tokenOfAnEndedSessionIsToldApartFromAMissingRoleBehindARedirect() throws Exception {
		try (TokenShop shop = TokenShop.withLogin(LoginOnly.class)) {
			cancelWithAStaleToken(shop);
		}
	}

	private void cancelWithAStaleToken(TokenShop shop) throws Exception {
		UUID job = shop.enqueue();
		this.browser.open(shop.page() + "?job=" + job);
		this.browser.click("grace");
		assertThat(StaleToken.cancel(this.browser)).contains(SIGNED_OUT);
		assertThat(shop.actor(job)).isNull();
	}

	@Test
	void missingRoleIsNamedEvenIfAnOutageFollows() throws Exception {
		this.browser.open(withLogin.page() + "?job=" + withLogin.enqueue());
		this.browser.click("sam");
		this.browser.awaitText("You have read-only access");
		assertThat(this.browser
			.run("""
					{
					  const send = window.fetch;
					  window.fetch = (url, options) => {
					    if (options.method === 'POST') {
					      window.fetch = () => Promise.reject(new TypeError('Failed to fetch'));
					    }
					    return send(url, options);
					  };
					}
					import('%s/page/api.js').then((api) => api.post('page/access', {})).catch((error) => error.message)"""
				.formatted(withLogin.page()))
			.asText()).isEqualTo("You are not allowed to do this.");
	}

	@Test
	void forwardedPortAsksForAName() throws Exception {
		UUID job = withForwardedPort.enqueue();
		this.browser.open(withForwardedPort.page() + "?job=" + job);
		this.browser.click("Cancel…");
		this.browser.fill("Your name", "ada");
		this.browser.screenshot("forwarded-1280");
		this.browser.confirm("Cancel the job", "ordered twice");
		this.browser.awaitText("The job was cancelled.");
		assertThat(withForwardedPort.actor(job)).isEqualTo("ada");
	}

	@Test
	void actionBesideTheDialogsOwnRequestWorksWithoutASession() throws Exception {
		this.browser.open(withForwardedPort.page() + "?job=" + withForwardedPort.enqueue());
		this.browser.awaitText("What happened");
		cancelBeforeAnyTokenArrives(withForwardedPort);

		this.browser.endSession();
		cancelBeforeAnyTokenArrives(withForwardedPort);
	}

	private void cancelBeforeAnyTokenArrives(TokenShop shop) throws Exception {
		UUID job = shop.enqueue();
		this.browser.run("location.hash = '#/job/%s'".formatted(job));
		this.browser.awaitText(job.toString());
		noteTheDiscard();
		holdTokenRequests();
		this.browser.click("Cancel…");
		Polling.await("the dialog's request for a token").until(() -> this.browser.run("held.length").asInt() > 0);
		this.browser.fill("Your name", "ada");
		this.browser.confirm("Cancel the job", "ordered twice");
		this.browser.run("releaseTokenRequests()");
		this.browser.awaitText("by ada: ordered twice");
		// It would be refused if the test ended the session first.
		assertThat(Polling.await("the dialog's last request")
			.until(() -> this.browser.run("discardStatus").asInt(), (status) -> status > 0)).isEqualTo(200);
		assertThat(shop.actor(job)).isEqualTo("ada");
		assertThat(this.browser.takeComplaints()).noneMatch((complaint) -> complaint.contains("status of 403"));
	}

	/**
	 * Acts like a slow server: all held requests go out together, and the page gets no
	 * answer before the browser has the cookies of all.
	 */
	private void holdTokenRequests() throws Exception {
		this.browser.run("""
				{
				  const send = window.fetch;
				  window.held = [];
				  window.fetch = (url, options) => (url.pathname.endsWith('/page/csrf')
				    ? new Promise((answer) => held.push({ url, options, answer })) : send(url, options));
				  window.releaseTokenRequests = async () => {
				    window.fetch = send;
				    const responses = await Promise.all(held.map(({ url, options }) => send(url, options)));
				    held.forEach(({ answer }, index) => answer(responses[index]));
				  };
				}
				true""");
	}

	/**
	 * The dialog previews the action as a bulk action, and discards that in the
	 * background.
	 */
	private void noteTheDiscard() throws Exception {
		this.browser.run("""
				{
				  const send = window.fetch;
				  window.discardStatus = 0;
				  window.fetch = async (url, options) => {
				    const response = await send(url, options);
				    if (url.pathname.includes('/bulk-actions/')) {
				      discardStatus = response.status;
				    }
				    return response;
				  };
				}
				true""");
	}

	private void countRequests() throws Exception {
		this.browser.run("""
				window.requests = 0;
				const send = window.fetch;
				window.fetch = (...request) => {
				  requests++;
				  return send(...request).finally(() => requests--);
				};
				true""");
	}

	/**
	 * Takes no bearer tokens, so it redirects even the page's own requests.
	 */
	static class LoginOnly {

		@Bean
		@Order(1)
		SecurityFilterChain pageChain(HttpSecurity http) {
			return http.securityMatcher("/actuator/workhorse/**", "/oauth2/**", "/login/**")
				.authorizeHttpRequests((requests) -> requests.anyRequest().authenticated())
				.oauth2Login(Customizer.withDefaults())
				.build();
		}

	}

}
