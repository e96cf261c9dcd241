package dev.workhorse.autoconfigure.actuate;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;

import javax.sql.DataSource;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.ExtrasOnRequest;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.docs.TenantStores;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.QueueLimits;
import dev.workhorse.recurring.Recurring;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.search.MeterNotFoundException;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.hibernate.engine.jdbc.connections.spi.AbstractDataSourceBasedMultiTenantConnectionProviderImpl;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.hibernate.autoconfigure.HibernatePropertiesCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application with Hibernate's multi-tenancy and a database for each tenant. One
 * tenant's schema cannot be created.
 */
class StoresIntegrationTests {

	@AutoClose
	private static final TestDatabase acme = TestJobStore.migratedDatabase();

	@AutoClose
	private static final TestDatabase globex = TestJobStore.migratedDatabase();

	@AutoClose
	private static final TestDatabase broken = TestJobStore.emptyDatabase();

	private static ConfigurableApplicationContext context;

	private static Workhorse workhorse;

	@BeforeAll
	static void start() {
		List.of(acme, globex)
			.forEach((database) -> new JdbcTemplate(database.dataSource())
				.execute("create table memo (id text primary key)"));
		new JdbcTemplate(broken.dataSource()).execute("create schema workhorse; create table workhorse.stranger ()");
		context = new SpringApplicationBuilder(Application.class).web(WebApplicationType.SERVLET)
			.properties(TestJobStore.properties(broken))
			.properties(ExtrasOnRequest.JPA)
			.properties("server.port=0", "server.address=127.0.0.1", "spring.flyway.enabled=false",
					"spring.liquibase.enabled=false", "spring.data.jpa.repositories.enabled=false",
					"spring.jpa.open-in-view=false", "spring.main.banner-mode=off",
					"management.endpoints.web.exposure.include=workhorse,health",
					"management.endpoint.health.show-details=always",
					"management.endpoint.workhorse.access=unrestricted", "workhorse.metrics.interval=1s",
					"workhorse.metrics.per-store=true", "management.endpoint.workhorse.startable-types=report")
			.run();
		workhorse = context.getBean(Workhorse.class);
		for (String store : List.of("acme", "globex", "globex")) {
			workhorse.inStore(store, () -> workhorse.queue()
				.enqueue("plan." + store, 1, EnqueueOptions.defaults().delay(Duration.ofDays(1))));
		}
	}

	@AfterAll
	static void stop() {
		context.close();
	}

	@Test
	void jobCommitsWithTheTenantsEntitiesAndRunsAsThatTenant() {
		UUID dropped = save("globex", "dropped", false);
		save("globex", "g", true);
		save("acme", "a", true);
		Polling.await("the copies").untilAsserted(() -> {
			assertThat(memos(acme)).containsExactly("a", "copy of a in acme");
			assertThat(memos(globex)).containsExactly("copy of g in globex", "g");
		});
		assertThat(workhorse.inStore("globex", () -> workhorse.jobs().find(dropped))).isEmpty();
	}

	@Test
	void operatorStartsAJobInTheNamedStoreOnly() throws Exception {
		HttpRequest.BodyPublisher start = HttpRequest.BodyPublishers
			.ofString("{\"action\":\"start\",\"requestId\":\"1\"}");
		assertThat(send(request("workhorse/new-jobs/report").header("Content-Type", "application/json").POST(start)))
			.contains("must name one of the job stores");
		assertThat(send(request("workhorse/new-jobs/report?store=globex").header("Content-Type", "application/json")
			.POST(start))).contains("created");
		assertThat(get("workhorse/keys/workhorse.start?store=globex")).contains("jobId");
		assertThat(get("workhorse/keys/workhorse.start?store=acme")).contains("items").doesNotContain("jobId");
	}

	@Test
	void eachStoreShowsTheLimitsAndSharesOfItsOwnQueues() throws Exception {
		Audit audit = new Audit("ada", "a test");
		UUID job = workhorse.inStore("acme", () -> {
			workhorse.jobs().overrideLimits("unserved", QueueLimits.none().withTotalConcurrency(77), audit);
			return workhorse.queue()
				.enqueue("export", 1, EnqueueOptions.defaults().queue("unserved").concurrencyKey("secret"));
		});
		try {
			assertThat(get("workhorse/queue-usage?store=acme"))
				.contains("\"totalConcurrency\":77", job.toString(), "******")
				.doesNotContain("secret");
			assertThat(get("workhorse/queue-usage?store=globex")).contains("slots").doesNotContain("unserved");
			assertThat(get("workhorse/search?store=acme&keyOf=" + job)).contains("export")
				.doesNotContain("secret", "plan.acme");
			assertThat(get("workhorse/search?store=globex&keyOf=" + job)).contains("'keyOf' must be");
		}
		finally {
			workhorse.inStore("acme", () -> workhorse.jobs().purge("unserved", audit));
		}
	}

	@Test
	void endpointNeedsAStoreAndStaysInIt() throws Exception {
		assertThat(get("workhorse/jobs?store=acme")).contains("plan.acme").doesNotContain("plan.globex");
		assertThat(get("workhorse/recurring-jobs?store=acme")).contains("report");
		assertThat(get("workhorse/recurring-jobs?store=globex")).contains("items").doesNotContain("report");
		assertThat(get("workhorse?store=acme")).contains("scheduled").doesNotContain("totals");
		assertThat(get("workhorse/jobs?store=broken")).contains("400", "stranger");
		for (String path : List.of("workhorse/jobs", "workhorse/jobs?store=x", "workhorse?store=x")) {
			assertThat(get(path)).contains("400", "must name one of the job stores");
		}
		send(request("workhorse/queues/mail?store=acme").header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString("{\"action\":\"pause\",\"by\":\"test\",\"reason\":\"test\"}")));
		assertThat(workhorse.inStore("acme", workhorse.jobs()::pauses)).hasSize(1);
		assertThat(workhorse.inStore("globex", workhorse.jobs()::pauses)).isEmpty();
	}

	@Test
	void typeIsPausedInTheNamedStoreOnly() throws Exception {
		assertThat(actOnType("pause", "")).contains("must name one of the job stores");
		assertThat(actOnType("pause", "?store=globex")).contains("\"paused\"");
		assertThat(get("workhorse/part-pauses?store=globex")).contains("harmful");
		assertThat(get("workhorse/part-pauses?store=acme")).contains("items").doesNotContain("harmful");
		assertThat(actOnType("resume", "?store=acme")).contains("nothing-to-do");
		assertThat(actOnType("resume", "?store=globex")).contains("resumed");
	}

	private static String actOnType(String action, String query) throws Exception {
		return send(request("workhorse/part-pauses/default" + query).header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString("{\"action\":\"%s\",\"type\":\"harmful\"}".formatted(action))));
	}

	@Test
	void keyIsSlowedDownInTheNamedStoreOnly() throws Exception {
		String override = "\"action\":\"override\",\"concurrencyKey\":\"noisy\",\"concurrency\":1";
		assertThat(actOnKey(override, "")).contains("must name one of the job stores");
		assertThat(actOnKey(override, "?store=globex")).contains("overridden");
		assertThat(get("workhorse/key-overrides?store=acme")).contains("\"items\":[]");
		String id = get("workhorse/key-overrides?store=globex").replaceFirst("(?s).*\"id\":(\"[^\"]+\").*", "$1");
		String reset = "\"action\":\"reset\",\"overrideId\":" + id;
		assertThat(actOnKey(reset, "?store=acme")).contains("nothing-to-do");
		assertThat(actOnKey(reset, "?store=globex")).contains("\"outcome\":\"reset\"");
	}

	private static String actOnKey(String members, String query) throws Exception {
		return send(request("workhorse/key-limits/default" + query).header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString("{" + members + "}")));
	}

	@Test
	void pageLooksUpAKeyInTheSelectedStore() throws Exception {
		for (String store : List.of("acme", "globex")) {
			String digest = workhorse.inStore(store, () -> workhorse.jobs().explain("orders", "4711")).digest();
			assertThat(lookUpKey("?store=" + store)).contains(digest);
		}
		assertThat(lookUpKey("")).contains("must name one of the job stores");
	}

	private static String lookUpKey(String query) throws Exception {
		return send(request("workhorse/page/digest" + query)
			.POST(HttpRequest.BodyPublishers.ofString("{\"scope\":\"orders\",\"key\":\"4711\"}")));
	}

	@Test
	void viewOfAStoreShowsOnlyWhatThisNodeDoesThere() {
		workhorse.inStore("acme", () -> workhorse.queue().enqueue("hold", 1));
		workhorse.inStore("acme", () -> workhorse.conductor().emit("held", 1));
		try {
			Polling.await("the views").untilAsserted(() -> {
				assertThat(get("workhorse?store=acme")).contains("\"inFlight\":{\"default\":1}", "\"emitted\":1");
				assertThat(get("workhorse?store=globex")).contains("\"inFlight\":{\"default\":0}", "\"events\":{}");
			});
		}
		finally {
			context.getBean(Handlers.class).released.countDown();
		}
	}

	@Test
	void healthTotalsAndGaugesCoverAllStores() throws Exception {
		MeterRegistry meters = context.getBean(MeterRegistry.class);
		Polling.await("the counts").ignoreException(MeterNotFoundException.class).untilAsserted(() -> {
			assertThat(get("health/workhorse")).contains("\"UP\"", "\"stores\":3", "\"failingStores\":{\"broken\"");
			assertThat(get("workhorse")).containsPattern("totals.*\"scheduled\":\\{\"count\":3");
			assertThat(meters.get("workhorse.jobs").tags("store", "globex", "state", "scheduled").gauge().value())
				.isEqualTo(2);
			assertThat(meters.get("workhorse.stores.failing").gauge().value()).isOne();
		});
	}

	@Test
	@EnabledIf("dev.workhorse.testsupport.Browser#isPresent")
	@Tag(Kind.BROWSER)
	void pageLeadsFromTheTotalsToAStoreAndBack() throws Exception {
		Browser browser = Browser.shared();
		browser.look(1280, 900, false);
		browser.open(address("workhorse"));
		assertThat(browser.awaitText("Total of 2 stores")).contains("stranger");
		browser.click("globex");
		browser.awaitText("Overview");
		browser.click("Queues");
		browser.awaitText("Limits…");
		browser.click("Jobs");
		assertThat(browser.awaitText("plan.globex")).doesNotContain("plan.acme");
		browser.click("waiting to run");
		browser.click("Cancel…");
		assertThat(browser.awaitText("Cancel 2 jobs")).contains("In store globex");
		browser.click("Go back");
		browser.click("Stores");
		browser.awaitText("Total of 2 stores");
		browser.assertAccessible();
		browser.open("about:blank");
		assertThat(browser.takeComplaints()).isEmpty();
	}

	private static UUID save(String store, String id, boolean commit) {
		return workhorse.inStore(store, () -> context.getBean(TransactionTemplate.class).execute((status) -> {
			context.getBean(Handlers.class).entities.persist(new Memo(id));
			if (!commit) {
				status.setRollbackOnly();
			}
			return context.getBean(Queue.class).enqueue("copy", id);
		}));
	}

	private static List<String> memos(TestDatabase database) {
		return new JdbcTemplate(database.dataSource()).queryForList("select id from memo order by id", String.class);
	}

	private static String address(String path) {
		return "http://127.0.0.1:%s/actuator/%s".formatted(context.getEnvironment().getProperty("local.server.port"),
				path);
	}

	private static HttpRequest.Builder request(String path) {
		return HttpRequest.newBuilder(URI.create(address(path)))
			.header("Accept", "application/json")
			.timeout(Polling.TIMEOUT);
	}

	private static String get(String path) throws Exception {
		return send(request(path));
	}

	private static String send(HttpRequest.Builder request) throws Exception {
		return HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
	}

	@Entity(name = "memo")
	static class Memo {

		@Id
		String id;

		Memo() {
		}

		Memo(String id) {
			this.id = id;
		}

	}

	static class Handlers {

		@PersistenceContext
		EntityManager entities;

		final CountDownLatch released = new CountDownLatch(1);

		@JobHandler("hold")
		void hold(Integer ignored) throws InterruptedException {
			this.released.await();
		}

		@JobHandler(value = "copy", transactional = true)
		void copy(String id, JobContext job) {
			this.entities
				.persist(new Memo("copy of %s in %s".formatted(this.entities.find(Memo.class, id).id, job.store())));
		}

		@JobHandler("report")
		@Recurring(every = "30d", store = "acme")
		void report() {
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Handlers.class)
	static class Application {

		@Bean
		TenantStores stores() {
			return new TenantStores(
					Map.of("acme", acme.dataSource(), "globex", globex.dataSource(), "broken", broken.dataSource()));
		}

		@Bean
		PersistenceManagedTypes entities() {
			return PersistenceManagedTypes.of(Memo.class.getName());
		}

		@Bean
		HibernatePropertiesCustomizer multiTenancy(TenantStores stores) {
			Tenancy tenancy = new Tenancy(stores);
			return (properties) -> properties.putAll(Map.of("hibernate.multi_tenant_connection_provider", tenancy,
					"hibernate.tenant_identifier_resolver", tenancy));
		}

	}

	static class Tenancy extends AbstractDataSourceBasedMultiTenantConnectionProviderImpl<String>
			implements CurrentTenantIdentifierResolver<String> {

		private final TenantStores stores;

		Tenancy(TenantStores stores) {
			this.stores = stores;
		}

		@Override
		protected DataSource selectAnyDataSource() {
			return broken.dataSource();
		}

		@Override
		protected DataSource selectDataSource(String tenant) {
			return this.stores.pools().get(tenant);
		}

		@Override
		public String resolveCurrentTenantIdentifier() {
			return this.stores.current();
		}

		@Override
		public boolean validateExistingCurrentSessions() {
			return true;
		}

	}

}
