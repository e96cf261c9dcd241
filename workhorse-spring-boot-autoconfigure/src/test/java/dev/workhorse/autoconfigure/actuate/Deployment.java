package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import javax.sql.DataSource;

import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.autoconfigure.WorkhorseCustomizer;
import dev.workhorse.autoconfigure.health.WorkhorseHealthContributorAutoConfiguration;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.testsupport.DatabaseClock;
import dev.workhorse.testsupport.Polling;

import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The workers beside a web node, each a small application that properties configure. The
 * database's clock stands still. Closing it stops them and empties the job store.
 */
final class Deployment implements AutoCloseable {

	private final List<ConfigurableApplicationContext> nodes = new ArrayList<>();

	private final DataSource dataSource;

	private final JdbcTemplate jdbc;

	private final DatabaseClock clock;

	Deployment(DataSource dataSource) {
		this.dataSource = dataSource;
		this.jdbc = new JdbcTemplate(dataSource);
		this.clock = DatabaseClock.install(dataSource);
		this.clock.freezeAt(Instant.parse("2030-01-01T00:00:05Z"));
	}

	/**
	 * Replace all workers with one of a new release.
	 */
	void deploy(List<HandlerDefinition> handlers, String... properties) {
		stop();
		add(handlers, properties);
	}

	/**
	 * Start another worker, and wait until it reports to the database.
	 */
	void add(List<HandlerDefinition> handlers, String... properties) {
		String name = start(handlers, properties);
		Polling.await("the worker")
			.until(() -> this.jdbc.queryForObject("select count(*) = 1 from workhorse.worker where name = ?",
					Boolean.class, name));
	}

	String start(List<HandlerDefinition> handlers, String... properties) {
		String name = UUID.randomUUID().toString();
		AnnotationConfigApplicationContext node = new AnnotationConfigApplicationContext();
		TestPropertyValues
			.of("workhorse.worker.name=" + name, "workhorse.worker.poll-interval=200ms", "workhorse.schema.mode=none",
					"workhorse.worker.connections=0", "workhorse.worker.shutdown-grace=0s")
			.and(properties)
			.applyTo(node);
		node.getBeanFactory().registerSingleton("dataSource", this.dataSource);
		node.registerBean(WorkhorseCustomizer.class, () -> (builder) -> builder.handlers(() -> handlers));
		node.register(WorkhorseAutoConfiguration.class, WorkhorseHealthContributorAutoConfiguration.class);
		node.refresh();
		this.nodes.add(node);
		return name;
	}

	void stopOldest() {
		this.nodes.remove(0).close();
	}

	void stop() {
		this.nodes.forEach(ConfigurableApplicationContext::close);
		this.nodes.clear();
	}

	/**
	 * Wait until the health of the first worker names a problem.
	 */
	void awaitFailingLoop(String problem) {
		HealthIndicator health = this.nodes.get(0).getBean("workhorseHealthContributor", HealthIndicator.class);
		Polling.await("a failing loop")
			.until(() -> String.valueOf(health.health().getDetails().get("failingLoops")),
					(loops) -> loops.contains(problem));
	}

	/**
	 * Move the database's clock, without the workers losing their jobs or schedules.
	 */
	void pass(Duration time) {
		this.jdbc.update("""
				with step as (select ? * interval '1 second' as length),
				nodes as (update workhorse.worker set alive_until = alive_until + length from step),
				leases as (
				  update workhorse.job_run set lease_until = lease_until + length from step where state = 'running'
				),
				schedules as (
				  update workhorse.recurring_job set declared_until = declared_until + length
				  from step
				  where declared_by in (select id from workhorse.worker)
				)
				update workhorse_test.clock_offset set shift = shift + length from step""", time.toSeconds());
	}

	Instant now() {
		return this.clock.now();
	}

	@Override
	public void close() {
		stop();
		this.jdbc.queryForList("""
				select tablename
				from pg_tables
				where schemaname = 'workhorse' and tablename !~ 'key_secret|changelog|version'""", String.class)
			.forEach((table) -> this.jdbc.update("delete from workhorse." + table));
	}

}
