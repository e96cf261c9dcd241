package dev.workhorse.autoconfigure.internal.golive;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.autoconfigure.actuate.WorkhorseEndpointAutoConfiguration;
import dev.workhorse.autoconfigure.health.WorkhorseHealthContributorAutoConfiguration;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.PostgresServer;
import org.postgresql.Driver;

import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.AvailabilityProbesAutoConfiguration;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointAutoConfiguration;
import org.springframework.boot.health.autoconfigure.contributor.HealthContributorAutoConfiguration;
import org.springframework.boot.health.autoconfigure.registry.HealthContributorRegistryAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.export.prometheus.PrometheusMetricsExportAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.export.simple.SimpleMetricsExportAutoConfiguration;
import org.springframework.boot.micrometer.metrics.export.prometheus.PrometheusPushGatewayManager;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application with a database and an ordinary role of its own, and an owner who does
 * what a fix says. Each {@link #check()} starts it anew.
 */
final class Shop {

	static final String PASSWORD = "sesame-4711";

	private static final String PROMETHEUS = "io.micrometer:micrometer-registry-prometheus";

	private static final String PUSHGATEWAY = "io.prometheus:prometheus-metrics-exporter-pushgateway";

	private static final String EAGER_PUSHES = "LazyInitializationExcludeFilter.forBeanTypes(PrometheusPushGatewayManager.class)";

	/** The name of the migrated template, and of the role that owns its schema. */
	private static final String TEMPLATE = "pattern";

	private static final AtomicInteger count = new AtomicInteger();

	/** The name of the role and of the database. */
	final String name = "tailor_" + count.incrementAndGet();

	private final PostgresServer server;

	private final Map<String, String> properties = new LinkedHashMap<>();

	private WebApplicationContextRunner runner = new WebApplicationContextRunner()
		.withInitializer((context) -> context.getEnvironment().setConversionService(new ApplicationConversionService()))
		.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class,
				DataSourceTransactionManagerAutoConfiguration.class, TransactionAutoConfiguration.class,
				EndpointAutoConfiguration.class, WebEndpointAutoConfiguration.class, MetricsAutoConfiguration.class,
				CompositeMeterRegistryAutoConfiguration.class, SimpleMetricsExportAutoConfiguration.class,
				HealthContributorAutoConfiguration.class, HealthContributorRegistryAutoConfiguration.class,
				HealthEndpointAutoConfiguration.class, ApplicationAvailabilityAutoConfiguration.class,
				AvailabilityProbesAutoConfiguration.class, WorkhorseAutoConfiguration.class,
				WorkhorseEndpointAutoConfiguration.class, WorkhorseHealthContributorAutoConfiguration.class));

	private String url;

	Shop(PostgresServer server) {
		this.server = server;
		JdbcTemplate admin = signIn(server.jdbcUrl());
		if (admin.queryForObject("select to_regrole(?) is null", Boolean.class, TEMPLATE)) {
			createTemplate(admin);
		}
		admin.execute("create role %s login password '%s'".formatted(this.name, PASSWORD));
		admin.execute("create database %1$s owner %1$s template %2$s".formatted(this.name, TEMPLATE));
		superuser().execute("reassign owned by %s to %s".formatted(TEMPLATE, this.name));
		this.url = urlOf(this.name);
		set("management.endpoints.web.exposure.include=health,workhorse", "spring.datasource.hikari.minimum-idle=0",
				"workhorse.worker.name=web-1", "workhorse.worker.shutdown-grace=0s");
	}

	// A copy of the schema costs much less than a migration. The superuser owns the
	// template itself, because "reassign owned" also moves databases.
	private void createTemplate(JdbcTemplate admin) {
		admin.execute("create role %s login password '%s'".formatted(TEMPLATE, PASSWORD));
		admin.execute("create database " + TEMPLATE);
		admin.execute("grant create on database %1$s to %1$s".formatted(TEMPLATE));
		Workhorse.builder(new SimpleDriverDataSource(new Driver(), urlOf(TEMPLATE))).build().prepareSchema();
	}

	private String urlOf(String roleAndDatabase) {
		String address = this.server.jdbcUrl(roleAndDatabase).split("\\?", -1)[0];
		return "%s?user=%s&password=%s".formatted(address, roleAndDatabase, PASSWORD);
	}

	String url() {
		return this.url;
	}

	Shop connectTo(String url) {
		this.url = url;
		return this;
	}

	Shop addToUrl(String parameters) {
		return connectTo(this.url + ((this.url.contains("?")) ? "&" : "?") + parameters);
	}

	Shop set(String... assignments) {
		for (String assignment : assignments) {
			this.properties.put(assignment.split("=", 2)[0], assignment);
		}
		return this;
	}

	Shop with(UnaryOperator<WebApplicationContextRunner> change) {
		this.runner = change.apply(this.runner);
		return this;
	}

	Shop withPrometheus() {
		return with((application) -> application
			.withConfiguration(AutoConfigurations.of(PrometheusMetricsExportAutoConfiguration.class)));
	}

	Shop withTransactionalHandler() {
		return with((application) -> application.withBean(Bookings.class));
	}

	/**
	 * Run statements as a superuser. The role is {@code your_role}, and the database
	 * {@code your_database}.
	 */
	Shop administer(String sql) {
		JdbcTemplate admin = superuser();
		Supplier<String> loaded = () -> admin.queryForObject("select cast(pg_conf_load_time() as text)", String.class);
		String before = loaded.get();
		execute(admin, sql);
		if (sql.contains("pg_reload_conf")) {
			Polling.await("the reload").until(() -> !loaded.get().equals(before));
		}
		return this;
	}

	JdbcTemplate superuser() {
		return signIn(this.server.jdbcUrl(this.name));
	}

	private void execute(JdbcTemplate jdbc, String sql) {
		Stream.of(sql.replaceAll("your_role|your_database", this.name).split(";")).forEach(jdbc::execute);
	}

	private static JdbcTemplate signIn(String url) {
		return new JdbcTemplate(new SimpleDriverDataSource(new Driver(), url));
	}

	void run(Consumer<ApplicationContext> test) {
		this.runner.withPropertyValues("spring.datasource.url=" + this.url)
			.withPropertyValues(this.properties.values().toArray(String[]::new))
			.run((context) -> {
				assertThat(context).hasNotFailed();
				test.accept(context);
			});
	}

	Answer check() {
		List<Answer> answers = new ArrayList<>();
		run((context) -> answers.add(Answer.of(context)));
		return answers.get(0);
	}

	/**
	 * Do what the fix of an open check says, start again, and see the check met.
	 */
	Answer meet(Answer before, String check) {
		assertThat(before.status(check)).as(check).isEqualTo("open");
		follow(before.entry(check));
		Answer after = check();
		assertThat(after.status(check)).as("%s after: %s", check, before.entry(check).fix()).isEqualTo("met");
		return after;
	}

	// The words around a snippet say where it belongs.
	private void follow(GoLiveReport.Entry entry) {
		String fix = entry.fix();
		for (String snippet : entry.snippets()) {
			if (fix.contains("Add " + snippet + " to the JDBC URL")) {
				addToUrl(snippet);
			}
			else if (fix.contains("Add " + PROMETHEUS) && snippet.equals(PROMETHEUS)) {
				withPrometheus();
			}
			else if (fix.contains("Add " + PUSHGATEWAY) && snippet.equals(PUSHGATEWAY)) {
				with((application) -> application.withClassLoader(Shop.class.getClassLoader()));
			}
			else if (fix.contains("@Bean method that returns " + EAGER_PUSHES) && snippet.equals(EAGER_PUSHES)) {
				with((application) -> application.withBean(LazyInitializationExcludeFilter.class,
						() -> LazyInitializationExcludeFilter.forBeanTypes(PrometheusPushGatewayManager.class)));
			}
			else if (fix.contains("application's database user, run " + snippet)) {
				execute(signIn(this.url), snippet);
			}
			else if (Stream.of("superuser,", "administrator,", "and then")
				.anyMatch((lead) -> fix.contains(lead + " run " + snippet))) {
				assertThat(snippet).as("a single statement").containsOnlyOnce(";");
				administer(snippet);
			}
			else {
				assertThat(fix).containsIgnoringCase("set " + snippet);
				set(snippet);
			}
		}
	}

	static class Bookings {

		@JobHandler(value = "book", transactional = true)
		void book(String order) {
		}

	}

}
