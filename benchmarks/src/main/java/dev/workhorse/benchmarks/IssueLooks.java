package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.internal.operations.query.FailingTypes;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.runtime.Workhorse;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Compares one look at the incident of {@code fill-incident.sql} with and without a
 * paused key. A look reads the issues, and what the gauges for alerts add to them.
 */
final class IssueLooks {

	private static final Audit AUDIT = new Audit("benchmark", "incident");

	/** A real worker would add its own statements. */
	private static final String ADD_WORKER = """
			insert into workhorse.worker (
			  id, name, queues, types, max_attempts, cancelled_retention_ms, slots, started_at, alive_until, version,
			  obeys_key_limits
			)
			values (gen_random_uuid(), 'node', '{default}', array[?], '{}', '{}', 10, now(), now() + interval '1 day', 'test', true)
			""";

	private final HikariDataSource session = new HikariDataSource();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.session);

	private final Jobs jobs;

	IssueLooks(String url) {
		this.session.setJdbcUrl(url);
		this.session.setMaximumPoolSize(1);
		this.jobs = Workhorse.builder(this.session).build().jobs();
	}

	/**
	 * Return the figure for each row of the table.
	 */
	Map<String, String> measure(Arguments arguments) {
		this.jdbc.update(ADD_WORKER, WatchingCase.TYPE);
		lookWithPause("nobody", new Cost());
		Cost plain = new Cost();
		Cost withJobs = new Cost();
		Cost withoutJobs = new Cost();
		for (int round = 0; round < arguments.rounds(); round++) {
			lookWithPause("customer-500", withJobs);
			look(plain);
			lookWithPause("nobody", withoutJobs);
		}
		Statements.readInDatabase(this.jdbc).print("the last look", 1, arguments.statements());
		Map<String, String> rows = new LinkedHashMap<>();
		rows.put("blocks of one look", Figures.number(plain.blocks.median()));
		rows.put("ratio of blocks, with a paused key that has jobs", withJobs.blocks.against(plain.blocks).ratio());
		rows.put("ratio of blocks, with one that has none", withoutJobs.blocks.against(plain.blocks).ratio());
		rows.put("database CPU of one look, ms", plain.millis.spread());
		rows.put("ratio of CPU, with a paused key that has jobs", withJobs.millis.against(plain.millis).ratio());
		rows.put("ratio of CPU, with one that has none", withoutJobs.millis.against(plain.millis).ratio());
		return rows;
	}

	private void lookWithPause(String key, Cost cost) {
		QueuePart part = QueuePart.ofKey("default", key);
		this.jobs.partPauses().pause(part, AUDIT);
		look(cost);
		this.jobs.partPauses().resume(part, AUDIT);
	}

	private void look(Cost cost) {
		Statements.resetInDatabase(this.jdbc);
		Supplier<Duration> time = ProcessorTime.ofSessionFromNow(this.jdbc);
		this.jobs.issues();
		new FailingTypes(new CallerTransaction(this.session, "workhorse")).measure(List.of(WatchingCase.TYPE));
		this.jobs.partPauses().list();
		cost.millis.add(time.get().toNanos() / 1e6);
		cost.blocks.add((double) Statements.readInDatabase(this.jdbc).blocks());
	}

	private static final class Cost {

		private final Figures blocks = new Figures();

		private final Figures millis = new Figures();

	}

}
