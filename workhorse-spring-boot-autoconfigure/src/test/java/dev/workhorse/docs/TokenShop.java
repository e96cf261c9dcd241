package dev.workhorse.docs;

import java.security.Principal;
import java.util.List;
import java.util.UUID;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.SecurityOnRequest;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.TimelineEntry;
import dev.workhorse.testsupport.TestDatabase;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * An application whose API takes bearer tokens, with its own provider and database. Its
 * chains and properties are those of {@code docs/operating/page.md}.
 */
@NullMarked
public final class TokenShop implements AutoCloseable {

	private static final String API = "Keep the API on tokens";

	private final TestDatabase database = TestJobStore.migratedDatabase();

	private final OidcProvider provider = new OidcProvider();

	private final ConfigurableApplicationContext context;

	private TokenShop(Class<?> pageChain, String section, String... properties) throws Exception {
		this.context = new SpringApplicationBuilder(Application.class, pageChain)
			.properties(TestJobStore.dataSourceProperties(this.database))
			.properties(SecurityOnRequest.PROPERTY + "=true", "server.port=0", "spring.application.name=shop",
					"spring.main.banner-mode=off", "spring.flyway.enabled=false", "spring.liquibase.enabled=false",
					"workhorse.worker.enabled=false", "management.endpoint.workhorse.show-values=when-authorized",
					"management.endpoint.workhorse.roles=OPS", "JOBS_CLIENT_SECRET=" + OidcProvider.SECRET)
			.properties(propertiesUnder(API))
			.properties(propertiesUnder(section))
			.properties(properties)
			.run();
	}

	public static TokenShop withLogin(String... properties) throws Exception {
		return withLogin(PageLogin.class, properties);
	}

	public static TokenShop withLogin(Class<?> pageChain, String... properties) throws Exception {
		return new TokenShop(pageChain, "Sign in with OpenID Connect", properties);
	}

	public static TokenShop withForwardedPort() throws Exception {
		return new TokenShop(ForwardedPage.class, "Forward a management port");
	}

	static TokenShop withForgottenPort() throws Exception {
		return new TokenShop(ForwardedPage.class, API);
	}

	static TokenShop withForgottenChain() throws Exception {
		return new TokenShop(ApiSecurity.class, API);
	}

	private String[] propertiesUnder(String heading) {
		String section = Book.read(Book.root().resolve("docs/operating/page.md")).split("## " + heading, 2)[1];
		return section.split("```properties", 2)[1].split("```", 2)[0]
			.replace("https://login.example.com", this.provider.issuer())
			.replace("port=8081", "port=0")
			.lines()
			.filter((line) -> line.contains("="))
			.toArray(String[]::new);
	}

	/**
	 * The address of a path on the application's port.
	 */
	public String api(String path) {
		return "http://localhost:" + this.context.getEnvironment().getProperty("local.server.port") + path;
	}

	/**
	 * The address of a path on the management port, which may be the application's.
	 */
	public String management(String path) {
		return "http://localhost:" + this.context.getEnvironment().getProperty("local.management.port") + path;
	}

	public String page() {
		return management("/actuator/workhorse");
	}

	public UUID enqueue() {
		return this.context.getBean(Queue.class).enqueue("invoice.mail", List.of("INV-4711"));
	}

	/**
	 * The actor of the last entry in a job's timeline.
	 */
	public @Nullable String actor(UUID job) {
		List<TimelineEntry> timeline = this.context.getBean(Jobs.class).timeline(job);
		return timeline.get(timeline.size() - 1).by();
	}

	OidcProvider provider() {
		return this.provider;
	}

	@Override
	public void close() {
		this.context.close();
		this.provider.close();
		this.database.close();
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ ApiSecurity.class, Orders.class })
	static class Application {

	}

	@RestController
	static class Orders {

		@GetMapping("/orders")
		String orders(Principal customer) {
			return "No orders for " + customer.getName();
		}

	}

}
