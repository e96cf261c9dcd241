package dev.workhorse.released;

import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Semaphore;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Fills a database through the API of a release, and records its answers in the table
 * {@code answer}. Takes a JDBC URL, the phase, and optionally a pepper.
 */
public final class FillDatabase {

	private final JdbcTemplate jdbc;

	private final Workhorse node;

	private FillDatabase(String url, String pepper) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(url);
		WorkhorseBuilder builder = Workhorse.builder(pool)
			.name("release")
			.pepper(pepper)
			.workOn("default", 10)
			.workOn("limited", 2)
			.limitPerKey("limited", 1)
			.limitRate("limited", 100, Duration.ofHours(1));
		new StoredHandlers("release", new Semaphore(0)::acquireUninterruptibly).all().forEach(builder::handler);
		this.jdbc = new JdbcTemplate(pool);
		this.node = Release.configure(builder).build();
		this.node.prepareSchema();
	}

	public static void main(String[] args) throws InterruptedException {
		FillDatabase database = new FillDatabase(args[0], (args.length > 2) ? args[2] : null);
		switch (args[1]) {
			case "work" -> database.work();
			case "accept" -> database.accept();
			default -> throw new IllegalArgumentException("The phase must be work or accept");
		}
		// Dies like a killed node, so that running jobs stay running.
		Runtime.getRuntime().halt(0);
	}

	private void work() throws InterruptedException {
		this.jdbc.execute("create table answer (request text primary key, id uuid not null)");
		this.node.start();
		record(StoredRequests.started().sendTo(this.node));
		this.node.conductor().invoke("long", "superseded", InvokeOptions.dedupeKey("superseded"));
		Release.work(this.node);
		while (isBusy()) {
			Thread.sleep(100);
		}
	}

	private boolean isBusy() {
		return this.jdbc.queryForObject("""
				select exists (select from workhorse.event where dispatched_at is null)
				  or exists (
				    select from workhorse.job_run
				    where state in ('ready', 'running')
				      and priority >= -100 -- not parked
				      and not (type = 'long' and job_id in (select job_id from workhorse.checkpoint))
				      and not (type in ('batch', 'hanging', 'overdue') and state = 'running')
				  )
				""", Boolean.class);
	}

	private void accept() {
		record(StoredRequests.accepted().sendTo(this.node));
		record(Release.accept(this.node,
				(request) -> this.jdbc.queryForObject("select id from answer where request = ?", UUID.class, request),
				this.jdbc));
		Internals.of(this.node).jobs().statistics(Duration.ZERO);
	}

	private void record(Map<String, UUID> answers) {
		answers.forEach((request, id) -> this.jdbc.update("insert into answer values (?, ?)", request, id));
	}

}
