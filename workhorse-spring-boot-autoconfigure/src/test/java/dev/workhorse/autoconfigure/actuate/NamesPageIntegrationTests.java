package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.WorkhorseCustomizer;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.internal.view.PausedQueue;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.config.annotation.web.reactive.EnableWebFluxSecurity;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.core.userdetails.MapReactiveUserDetailsService;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.server.SecurityWebFilterChain;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that names which no path can hold work on the page, behind Spring Security's
 * default firewall, and that access rules still apply.
 */
@EnabledIf(value = "dev.workhorse.testsupport.Browser#isPresent",
		disabledReason = "There is no Chromium to look at the page with")
@ParameterizedClass
@ValueSource(strings = { "SERVLET", "REACTIVE" })
@Tag(Kind.BROWSER)
class NamesPageIntegrationTests {

	private static final String AWKWARD = "a/../b\\c;d%2F~2F?e#f+g &ü🐴";

	private static final String FORBIDDEN = "/actuator/workhorse/queues/payout*";

	private static final UserDetails GRACE = User.withUsername("grace").password("{noop}hopper").roles("OPS").build();

	private static final Audit AUDIT = new Audit("ada", "test");

	private static TestDatabase database;

	private static ConfigurableApplicationContext shop;

	private static OperatorJobs jobs;

	private static Browser browser;

	@Parameter
	WebApplicationType stack;

	@BeforeParameterizedClassInvocation
	static void startAndSignIn(WebApplicationType stack) throws Exception {
		database = TestJobStore.migratedDatabase();
		WorkhorseCustomizer handler = (builder) -> builder.handler(HandlerDefinition.of(AWKWARD, Integer.class,
				(number, job) -> job.awaitSignal(AWKWARD, Integer.class, Duration.ofDays(1))));
		shop = PageApplication.builder((stack == WebApplicationType.SERVLET) ? Servlet.class : Reactive.class, database)
			.web(stack)
			.properties("management.endpoint.workhorse.access=unrestricted",
					"management.endpoint.workhorse.show-values=always",
					"management.endpoint.workhorse.startable-types=" + AWKWARD)
			.initializers((context) -> context.getBeanFactory().registerSingleton("handler", handler))
			.run();
		jobs = shop.getBean(OperatorJobs.class);
		browser = Browser.shared();
		open("overview");
		browser.awaitText("Please sign in");
		browser.type("username", "grace");
		browser.type("password", "hopper");
		browser.click("Sign in");
		browser.awaitText("Requests in the last hour");
	}

	@AfterEach
	void resumeQueues() {
		jobs.pausedQueues().forEach((paused) -> jobs.resume(paused.queue()));
	}

	@AfterParameterizedClassInvocation
	static void stop() throws Exception {
		browser.open("about:blank");
		browser.takeComplaints();
		shop.close();
		database.close();
	}

	@Test
	void scheduleRunsNowAndIsRemoved() throws Exception {
		RecurringJobs schedules = shop.getBean(RecurringJobs.class);
		open("recurring");
		browser.awaitText("No recurring jobs");
		for (String name : List.of("acme/report", "acme~2Freport", "a/100%", "a/;b", "a\\b", ".", "..", "...",
				" a?b#c+d\t{ü🐴}.json ", "a/\r\n\u2028\u2029", "/".repeat(Bounds.MAX_NAME_BYTES))) {
			schedules.put(name, "report", 1, Recurrence.cron("0 0 0 29 2 *"));
			browser.run("pageModules['refresh.js'].refresh()");
			assertThat(act("Run now")).as(name).startsWith("Requested a run");
			Polling.await("a run of " + name).until(() -> schedules.find(name).orElseThrow().lastJob() != null);
			assertThat(act("Remove")).as(name).contains("was removed");
			assertThat(schedules.find(name)).isEmpty();
			browser.awaitText("No recurring jobs");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "mail-" + AWKWARD, "..", "constructor" })
	void queueIsResumedAndLimited(String name) throws Exception {
		jobs.pause(name, AUDIT);
		open("overview");
		browser.awaitText(name + " (paused)");
		browser.click(name);
		browser.click("Change limits…");
		browser.fill("Reason", "overload");
		browser.type("totalConcurrency", "3");
		browser.click("Apply");
		assertThat(act("Reset")).contains(name + " uses its configured limits again");
		browser.click("Resume…");
		browser.awaitText("Resume " + name + "?");
		browser.click("Resume");
		assertThat(browser.awaitMessage()).contains(name + " was resumed");
		assertThat(jobs.pausedQueues()).isEmpty();
	}

	@Test
	void jobIsStartedAnsweredAndCopied() throws Exception {
		open("jobs");
		browser.click("New job…");
		browser.fill("Payload", "2");
		browser.confirm("Start the job", "ticket 4711");
		browser.awaitText("The job was started.");
		UUID job = StartableShop.ids(jobs).get(0);
		assertThat(TestJobStore.awaitState(shop, job, JobState.WAITING).type()).isEqualTo(AWKWARD);
		open("job/" + job);
		browser.click("Answer…");
		browser.fill("Answer", "7");
		browser.confirm("Send the answer", "ticket 4711");
		browser.awaitText("The answer was sent.");
		assertThat(TestJobStore.awaitState(shop, job, JobState.SUCCEEDED).result()).isEqualTo("7");
		browser.click("Copy…");
		browser.confirm("Start the copy", "ticket 4711");
		UUID copy = Polling.await("the copy").until(() -> StartableShop.ids(jobs).get(0), (id) -> !id.equals(job));
		assertThat(jobs.find(copy).orElseThrow().type()).isEqualTo(AWKWARD);
	}

	@Test
	void filterKeepsTheSpacesOfANameThatWasNotEdited() throws Exception {
		open("queue/%20mail%20");
		browser.click("Show jobs");
		browser.click("Filters");
		browser.fill("Error", " Timeout ");
		browser.click("Apply");
		assertThat(browser.run("location.hash").asText()).isEqualTo("#/jobs?queue=+mail+&errorType=Timeout");
	}

	@Test
	void accessRulesAndCsrfApplyToEscapedNames() throws Exception {
		open("queue/payout%2Feu");
		assertThat(act("Pause")).contains("You are not allowed to do this.");
		assertThat(pause("~70ayout?escapedName=true", true)).startsWith("400").contains("write 'payout'");
		assertThat(pause("~70ayout~2Feu?escapedName=true", true)).startsWith("400").contains("as 'payout~2Feu'");
		assertThat(pause("a~2Fb?escapedName=true", false)).startsWith("403");
		assertThat(jobs.pausedQueues()).isEmpty();
	}

	@Test
	void scriptsEscapeANameInOneWayAndOnlyIfTheySaySo() throws Exception {
		open("recurring");
		browser.awaitText("Recurring jobs");
		assertThat(pause("a~2fb?escapedName=true", true)).startsWith("400").contains("as 'a~2Fb'");
		assertThat(pause("a~2F~?escapedName=true", true)).startsWith("400").contains("write ~ as ~7E");
		assertThat(pause("a~2Fb?escapedName=", true)).startsWith("400").contains("must be true");
		assertThat(pause("a~2F~7E?escapedName=true", true)).startsWith("200");
		assertThat(pause("b~2F~7E", true)).startsWith("200");
		assertThat(jobs.pausedQueues()).extracting(PausedQueue::queue).containsExactlyInAnyOrder("a/~", "b~2F~7E");
	}

	private static void open(String view) throws Exception {
		browser.open("about:blank");
		browser.look(1280, 900, false);
		browser.open(PageApplication.address(shop, view));
	}

	/**
	 * Click a button, confirm its dialog, and return the message that follows.
	 */
	private static String act(String button) throws Exception {
		browser.click(button + "…");
		browser.confirm(button, "ticket 4711");
		return browser.awaitMessage();
	}

	/**
	 * Pause a queue as a script would, and return the status and the body.
	 */
	private static String pause(String path, boolean withCsrfToken) throws Exception {
		return browser.run("""
				(async () => {
				  const { header, token } = await (await fetch('workhorse/page/csrf')).json();
				  const response = await fetch('workhorse/queues/%s', { method: 'POST', body: '{"action": "pause"}',
				    headers: { 'Content-Type': 'application/json', ...(%s && { [header]: token }) } });
				  return `${response.status} ${await response.text()}`;
				})()""".formatted(path, withCsrfToken)).asText();
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableWebSecurity
	static class Servlet {

		@Bean
		SecurityFilterChain security(HttpSecurity http) {
			return http.authorizeHttpRequests(
					(requests) -> requests.requestMatchers(FORBIDDEN).hasRole("FINANCE").anyRequest().hasRole("OPS"))
				.formLogin(Customizer.withDefaults())
				.build();
		}

		@Bean
		InMemoryUserDetailsManager users() {
			return new InMemoryUserDetailsManager(GRACE);
		}

	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableWebFluxSecurity
	static class Reactive {

		@Bean
		SecurityWebFilterChain security(ServerHttpSecurity http) {
			return http.authorizeExchange(
					(exchanges) -> exchanges.pathMatchers(FORBIDDEN).hasRole("FINANCE").anyExchange().hasRole("OPS"))
				.formLogin(Customizer.withDefaults())
				.build();
		}

		@Bean
		MapReactiveUserDetailsService users() {
			return new MapReactiveUserDetailsService(GRACE);
		}

	}

}
