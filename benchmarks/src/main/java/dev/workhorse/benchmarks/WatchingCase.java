package dev.workhorse.benchmarks;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.runtime.Workhorse;
import org.slf4j.LoggerFactory;

import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Measures one case of {@link WatchingWorkload} in an empty database, and prints its
 * rows.
 */
public final class WatchingCase {

	static final String LOOKS = "looks";

	/** Stands between the name of a row and its figure. */
	static final String SEPARATOR = " ==> ";

	/** The job type in {@code fill-incident.sql}. */
	static final String TYPE = "order.sync";

	private final HikariDataSource pool = new HikariDataSource();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.pool);

	private final Arguments arguments;

	private WatchingCase(String url, Arguments arguments) {
		this.arguments = arguments;
		this.pool.setJdbcUrl(url);
		this.pool.setMaximumPoolSize(2);
	}

	/**
	 * Take the name of the case, the JDBC URL, and the options of the benchmarks.
	 */
	public static void main(String[] args) {
		// halts, because a graceful shutdown would wait for the slow handlers
		try {
			new WatchingCase(args[1], Arguments.parse(Arrays.copyOfRange(args, 2, args.length))).measure(args[0]);
			Runtime.getRuntime().halt(0);
		}
		catch (Exception | LinkageError ex) {
			LoggerFactory.getLogger(WatchingCase.class).error("The case failed", ex);
			Runtime.getRuntime().halt(1);
		}
	}

	private void measure(String name) throws IOException, InterruptedException {
		Workhorse.builder(this.pool).build().prepareSchema();
		this.jdbc.execute("create extension pg_stat_statements");
		if (name.equals("idle")) {
			print("statements in a minute, a healthy idle node", Figures.number(watch(1).calls() / minutes()));
			return;
		}
		this.jdbc.update(
				new ClassPathResource("fill-incident.sql", getClass()).getContentAsString(StandardCharsets.UTF_8),
				this.arguments.jobs(100_000));
		this.jdbc.execute("vacuum (analyze)");
		if (name.equals(LOOKS)) {
			new IssueLooks(this.pool.getJdbcUrl()).measure(this.arguments).forEach(WatchingCase::print);
			return;
		}
		int nodes = Integer.parseInt(name);
		print("blocks in a minute, " + nodes + ((nodes == 1) ? " node" : " nodes"),
				Figures.number(watch(nodes).blocks() / minutes()));
	}

	/**
	 * Spread the starts over the gauges' interval, wait until every node has logged the
	 * issues, and then count. The durations fit the default of {@code --millis}.
	 */
	private Statements watch(int nodes) throws InterruptedException {
		Duration each = this.arguments.each();
		for (int node = 0; node < nodes; node++) {
			WatchingNode.start(this.pool.getJdbcUrl());
			Thread.sleep(each.multipliedBy(15).dividedBy(nodes).toMillis());
		}
		Thread.sleep(each.multipliedBy(50).toMillis());
		Statements.resetInDatabase(this.jdbc);
		Thread.sleep(length().toMillis());
		Statements statements = Statements.readInDatabase(this.jdbc);
		statements.print("nodes: " + nodes + ", for each minute", minutes(), this.arguments.statements());
		return statements;
	}

	private Duration length() {
		return this.arguments.each().multipliedBy(90);
	}

	private double minutes() {
		return length().toMillis() / 60_000.0;
	}

	private static void print(String row, String figure) {
		System.out.println(row + SEPARATOR + figure);
	}

}
