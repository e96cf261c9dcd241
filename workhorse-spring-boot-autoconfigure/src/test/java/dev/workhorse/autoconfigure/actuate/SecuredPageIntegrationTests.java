package dev.workhorse.autoconfigure.actuate;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Idempotency;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.WorkhorseCustomizer;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.PartPause;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.operations.TimelineEntry;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpMethod;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.config.annotation.web.configurers.CsrfConfigurer;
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
 * The page behind Spring Security, with a content security policy that allows nothing
 * inline, at an address that is not the usual one.
 */
@EnabledIf(value = "dev.workhorse.testsupport.Browser#isPresent",
		disabledReason = "There is no Chromium to look at the page with")
@Tag(Kind.BROWSER)
class SecuredPageIntegrationTests {

	private static final String POLICY = "default-src 'self'; script-src 'self'; style-src 'self'";

	private static final UserDetails GRACE = User.withUsername("grace").password("{noop}hopper").roles("OPS").build();

	private static final UserDetails READER = User.withUsername("reader").password("{noop}hopper").build();

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	@AfterEach
	void leaveThePage() throws Exception {
		Browser.shared().open("about:blank");
		Browser.shared().takeComplaints();
	}

	static Stream<Arguments> applications() {
		return Stream.of(Arguments.of(Servlet.class, "server.servlet.context-path=/shop"),
				Arguments.of(SinglePage.class, "management.server.port=0"),
				Arguments.of(Reactive.class, "spring.webflux.base-path=/shop"));
	}

	@ParameterizedTest
	@MethodSource("applications")
	void linkSurvivesTheLoginAndOnlyOperatorsAct(Class<?> application, String place) throws Exception {
		Browser browser = Browser.shared();
		browser.look(1280, 900, false);
		browser.endSession();
		try (ConfigurableApplicationContext shop = start(application, place)) {
			UUID job = shop.getBean(Queue.class)
				.enqueue("later", 1,
						EnqueueOptions.idempotency(Idempotency.key("größe+" + place)).concurrencyKey("acme"));
			// cookies ignore ports, so only another host name gets a session of its own
			String readersPage = address(shop).replace("localhost", "127.0.0.1");
			signIn(browser, readersPage, "reader");
			browser.click("Keys");
			browser.fill("Key", "größe+" + place);
			browser.click("Look up");
			assertThat(browser.awaitText("All keys")).doesNotContain("Release…");
			browser.click(job.toString().substring(24));
			assertThat(browser.awaitText("What happened")).contains("You have read-only access")
				.doesNotContain("Cancel…", "Copy…", "Pause type…", "Pause key…", "Slow down…");

			signIn(browser, browser.run("location.href").asText().replace("127.0.0.1", "localhost"), "grace");
			pauseAndResumeMaskedKey(browser, shop.getBean(Jobs.class));
			browser.click("Cancel…");
			assertThat(browser.awaitText("Cancel the job?")).doesNotContain("Your name");
			browser.type("reason", "ordered twice");
			browser.click("Cancel the job");
			browser.awaitText("The job was cancelled.");
			assertThat(shop.getBean(Jobs.class).timeline(job)).last()
				.extracting(TimelineEntry::by, TimelineEntry::reason)
				.containsExactly("grace", "ordered twice");
			startNewJobSinceMaskedOneCannotBeCopied(browser, shop.getBean(Jobs.class));
			browser.open(readersPage + "#/jobs");
			assertThat(browser.awaitText("You have read-only access")).doesNotContain("New job…");

			assertThatAnEndedSessionIsNoMissingRole(browser, shop);
			assertThat(browser.takeComplaints())
				.filteredOn((complaint) -> complaint.contains("Content Security Policy"))
				.isEmpty();
		}
	}

	private static void assertThatAnEndedSessionIsNoMissingRole(Browser browser, ConfigurableApplicationContext shop)
			throws Exception {
		UUID job = shop.getBean(Queue.class).enqueue("later", 1);
		browser.open(address(shop) + "?job=" + job);

		assertThat(StaleToken.cancel(browser)).contains("You are signed out.");
		assertThat(shop.getBean(Jobs.class).timeline(job)).extracting(TimelineEntry::by).containsOnlyNulls();
	}

	private static void pauseAndResumeMaskedKey(Browser browser, Jobs jobs) throws Exception {
		browser.click("Pause key…");
		browser.fill("Reason", "unpaid");
		browser.click("Pause");
		browser.click("Close");
		assertThat(browser.awaitText("grace: unpaid")).contains("the key ******").doesNotContain("acme");
		assertThat(jobs.partPauses().list()).extracting(PartPause::part)
			.containsExactly(QueuePart.ofKey("default", "acme"));
		browser.click("Resume…");
		browser.awaitText("Recorded in the application’s log as grace");
		browser.click("Resume");
		browser.awaitText("Resumed this key in default.");
	}

	private static void startNewJobSinceMaskedOneCannotBeCopied(Browser browser, Jobs jobs) throws Exception {
		browser.click("Copy…");
		browser.awaitText("its payload is masked for you");
		browser.click("Go back");
		browser.click("Jobs");
		browser.click("New job…");
		browser.fill("Payload", "2");
		browser.fill("Reason", "backfill");
		browser.click("Start the job");
		browser.awaitText("The job was started.");
		assertThat(jobs.timeline(StartableShop.ids(jobs).get(0))).extracting(TimelineEntry::by)
			.containsExactly("grace");
	}

	private static void signIn(Browser browser, String address, String user) throws Exception {
		browser.open(address);
		browser.awaitText("Please sign in");
		browser.type("username", user);
		browser.type("password", "hopper");
		browser.click("Sign in");
	}

	private static String address(ConfigurableApplicationContext shop) {
		String port = shop.getEnvironment().getProperty("local.management.port");
		String prefix = (shop.getEnvironment().getProperty("management.server.port") == null) ? "/shop" : "";
		return "http://localhost:" + port + prefix + "/manage/ops/jobs";
	}

	private static ConfigurableApplicationContext start(Class<?> application, String place) {
		return new SpringApplicationBuilder(application)
			.web((application == Reactive.class) ? WebApplicationType.REACTIVE : WebApplicationType.SERVLET)
			.properties(TestJobStore.dataSourceProperties(database))
			.properties("server.port=0", "spring.main.banner-mode=off", "spring.flyway.enabled=false",
					"spring.liquibase.enabled=false", "workhorse.worker.enabled=false",
					"management.endpoints.web.exposure.include=workhorse", "management.endpoints.web.base-path=/manage",
					"management.endpoints.web.path-mapping.workhorse=ops/jobs",
					"management.endpoint.workhorse.access=unrestricted",
					"management.endpoint.workhorse.startable-types=later", place)
			.initializers((context) -> context.getBeanFactory()
				.registerSingleton("handler",
						(WorkhorseCustomizer) (builder) -> builder
							.handler(HandlerDefinition.of("later", Integer.class, (number, job) -> null))))
			.run();
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableWebSecurity
	static class Servlet {

		@Bean
		SecurityFilterChain security(HttpSecurity http) {
			return chain(http, Customizer.withDefaults());
		}

		static SecurityFilterChain chain(HttpSecurity http, Customizer<CsrfConfigurer<HttpSecurity>> csrf) {
			return http.authorizeHttpRequests(
					(requests) -> requests.requestMatchers(HttpMethod.POST).hasRole("OPS").anyRequest().authenticated())
				.formLogin(Customizer.withDefaults())
				.csrf(csrf)
				.headers((headers) -> headers.contentSecurityPolicy((policy) -> policy.policyDirectives(POLICY)))
				.build();
		}

		@Bean
		InMemoryUserDetailsManager users() {
			return new InMemoryUserDetailsManager(GRACE, READER);
		}

	}

	/**
	 * Takes the token of the cookie only.
	 */
	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableWebSecurity
	static class SinglePage {

		@Bean
		SecurityFilterChain security(HttpSecurity http) {
			return Servlet.chain(http, CsrfConfigurer::spa);
		}

		@Bean
		InMemoryUserDetailsManager users() {
			return new InMemoryUserDetailsManager(GRACE, READER);
		}

	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableWebFluxSecurity
	static class Reactive {

		@Bean
		SecurityWebFilterChain security(ServerHttpSecurity http) {
			return http.authorizeExchange(
					(exchanges) -> exchanges.pathMatchers(HttpMethod.POST).hasRole("OPS").anyExchange().authenticated())
				.formLogin(Customizer.withDefaults())
				.headers((headers) -> headers.contentSecurityPolicy((policy) -> policy.policyDirectives(POLICY)))
				.build();
		}

		@Bean
		MapReactiveUserDetailsService users() {
			return new MapReactiveUserDetailsService(List.of(GRACE, READER));
		}

	}

}
