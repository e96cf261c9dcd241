package dev.workhorse.autoconfigure.internal.golive;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import javax.sql.DataSource;

import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.autoconfigure.WorkhorseCustomizer;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.PostgresServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.Driver;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.orm.jpa.support.OpenEntityManagerInViewInterceptor;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Each trap is found, and its fix works as it is worded.
 */
@Tag(Kind.PROCESS)
class GoLiveFixesIntegrationTests {

	@RegisterExtension
	static final OwnServer server = new OwnServer();

	private final Shop shop = server.newShop();

	@Test
	void eachFixMeetsItsCheckAndNoOther() {
		addJpa().withTransactionalHandler()
			.set("management.endpoint.health.group.liveness.include=ping,workhorse")
			.administer("""
					alter role your_role connection limit 30;
					alter database your_database connection limit 31;
					alter database your_database set synchronous_commit = off;
					alter role your_role set statement_timeout = '29s';
					alter system set autovacuum = off;
					select pg_reload_conf()""");
		Answer answer = this.shop.check();
		List<String> open = new ArrayList<>(GoLive.CHECKS.stream().map(Check::name).toList());
		assertThat(answer.open()).isEqualTo(open);
		assertThat(answer.report().open()).isEqualTo(11);
		assertThat(answer.report().node()).isEqualTo("web-1");
		assertThat(answer.entry("connections").found()).endsWith(
				"2 nodes like this one need 34 connections, 17 each. The database allows 31. The role allows 30.");
		while (!open.isEmpty()) {
			answer = this.shop.meet(answer, open.remove(0));
			assertThat(answer.open()).isEqualTo(open);
			assertThat(answer.names()).as("open checks come first").isEqualTo(concat(open, answer.met()));
		}
	}

	private static List<String> concat(List<String> first, List<String> second) {
		return Stream.concat(first.stream(), second.stream()).toList();
	}

	private Shop addJpa() {
		return this.shop.with((application) -> application
			.withConfiguration(AutoConfigurations.of(HibernateJpaAutoConfiguration.class)));
	}

	@Test
	void otherLiveNodesCountForTheConnections() {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(WorkhorseAutoConfiguration.class))
			.withBean(DataSource.class, () -> new SimpleDriverDataSource(new Driver(), this.shop.url()))
			.withPropertyValues("workhorse.worker.enabled=false")
			.run((other) -> assertThat(this.shop.check().entry("connections").found())
				.contains("3 nodes like this one need 51"));
	}

	@Test
	void poolIsSizedForTheLargestQueueIfAHandlerHasTransactional() {
		this.shop.with((application) -> application.withBean(Reports.class))
			.set("workhorse.worker.queues.mail.concurrency=32", "spring.datasource.hikari.maximum-pool-size=32");
		Answer answer = this.shop.check();
		assertThat(answer.entry("pool").found()).contains("32 connections", "'mail' runs 32");
		assertThat(this.shop.meet(answer, "pool").entry("pool").found()).contains("42 connections");
	}

	@Test
	void handlerWithoutATransactionNeedsNoLargerPool() {
		WorkhorseCustomizer handlers = (builder) -> builder
			.handler(HandlerDefinition.of("mail", String.class, (payload, context) -> null));
		Answer answer = this.shop.with((application) -> application.withBean(WorkhorseCustomizer.class, () -> handlers))
			.check();
		assertThat(answer.names()).contains("connections").doesNotContain("pool", "open-in-view");
	}

	@ParameterizedTest
	@CsvSource({ "management.server.port=-1, *", "server.port=-1, *", "management.server.port=-1, workhorse" })
	void prometheusOnAClosedPortExportsNothing(String port, String exposed) {
		this.shop.withPrometheus().set(port, "management.endpoints.web.exposure.include=" + exposed);
		this.shop.meet(this.shop.check(), "metrics");
	}

	@Test
	void prometheusWithoutItsEndpointExportsNothing() {
		Answer answer = this.shop.withPrometheus().check();
		assertThat(answer.entry("metrics").snippets())
			.containsExactly("management.endpoints.web.exposure.include=health,workhorse,prometheus");
		this.shop.meet(answer, "metrics");
	}

	@ParameterizedTest
	@ValueSource(strings = { "include=*", "include=workhorse" })
	void probesStillAnswerAfterTheirFix(String property) {
		this.shop.set("management.endpoint.health.group.liveness." + property,
				"management.endpoint.health.group.readiness." + property);
		this.shop.meet(this.shop.check(), "probes");
		this.shop
			.run((context) -> assertThat(context.getBean(HealthEndpointGroups.class).get("readiness").isMember("ping"))
				.isTrue());
	}

	@Test
	void ownInterceptorMustGoToo() {
		addJpa().set("spring.jpa.open-in-view=false")
			.with((application) -> application.withBean(OpenEntityManagerInViewInterceptor.class));
		assertThat(this.shop.check().entry("open-in-view").fix()).startsWith("Remove your bean");
	}

	@Test
	void settingOfTheRoleInOneDatabaseIsChangedThere() {
		this.shop.administer("alter role your_role in database your_database set statement_timeout = '20s'");
		this.shop.meet(this.shop.check(), "statement-timeout");
	}

	@ParameterizedTest
	@CsvSource({ "synchronous_commit=off, durability", "statement_timeout=5000, statement-timeout" })
	void settingOfThePoolIsChangedThere(String setting, String check) {
		String initSql = "spring.datasource.hikari.connection-init-sql=set ";
		GoLiveReport.Entry entry = this.shop.set(initSql + setting).check().entry(check);
		assertThat(entry.fix()).contains("in the pool's init SQL");
		assertThat(this.shop.set(initSql + entry.snippets().get(0)).check().status(check)).isEqualTo("met");
	}

	@Test
	void autovacuumNeedsTheCounts() {
		this.shop.administer("alter system set track_counts = off; select pg_reload_conf()");
		this.shop.meet(this.shop.check(), "autovacuum");
	}

	@ParameterizedTest
	@ValueSource(strings = { "autovacuum_enabled = off", "autovacuum_enabled = 0", "toast.autovacuum_enabled = false" })
	void autovacuumMustBeOnForEachTableOfTheStore(String option) {
		this.shop.set("workhorse.schema.name=jobs").check();
		this.shop.administer("""
				create table public.job_run () with (autovacuum_enabled = off);
				alter table jobs.job set (autovacuum_enabled = on);
				alter table jobs.job_run set (%s)""".formatted(option));
		Answer answer = this.shop.check();
		assertThat(answer.entry("autovacuum").found())
			.isEqualTo("Autovacuum is off for jobs.job_run, so it keeps growing.");
		this.shop.meet(answer, "autovacuum");
	}

	@Test
	void settingsOnTheCommandLineOfTheServerAreChangedThere() {
		try (OwnPostgresServer primary = PostgresServer.startOwn(Map.of("fsync", "off", "max_connections", "36"));
				OwnPostgresServer standby = primary.startStandby()) {
			Shop shop = new Shop(primary.server());
			Answer before = shop.check();
			assertThat(before.entry("connections").found()).endsWith("The server allows 33.");
			assertThat(before.entry("connections").fix()).contains("Do that on each standby first");
			Map<String, String> options = new HashMap<>();
			for (String check : List.of("durability", "connections")) {
				String[] option = before.entry(check).fix().split("Set |=| on PostgreSQL's command line", -1);
				options.put(option[1], option[2]);
			}
			standby.restartWith(options);
			primary.restartWith(options);
			assertThat(shop.check().met()).contains("durability", "connections");

			administrator(primary).execute("create table after_the_restart ()");
			Polling.await("the standby to follow")
				.until(() -> administrator(standby)
					.queryForObject("select to_regclass('after_the_restart') is not null", Boolean.class));
		}
	}

	// The tests' servers have max_connections on their command line, so this one stops at
	// what the next start would read.
	@Test
	void limitInTheConfigurationFileIsChangedForTheNextStart() {
		Fix fix = new Setting("max_connections", "100", "configuration file").changeWithRestart("137");
		assertThat(fix.text()).startsWith("As a superuser, run " + fix.snippets().get(0) + " and restart PostgreSQL");
		assertThat(this.shop.administer(fix.snippets().get(0))
			.superuser()
			.queryForList("select setting from pg_file_settings where name = 'max_connections' order by seqno",
					String.class))
			.endsWith("137");
	}

	private static JdbcTemplate administrator(OwnPostgresServer own) {
		PostgresServer address = own.server();
		return new JdbcTemplate(
				new SimpleDriverDataSource(new Driver(), address.jdbcUrl(), address.username(), address.password()));
	}

	static class Reports {

		@JobHandler("report")
		@Transactional(readOnly = true)
		void report(String month) {
		}

	}

}
