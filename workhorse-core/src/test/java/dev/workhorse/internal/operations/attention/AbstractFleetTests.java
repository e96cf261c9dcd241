package dev.workhorse.internal.operations.attention;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.Handler;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.operations.Issue;
import dev.workhorse.runtime.Workhorse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * Gives each test a {@link Fleet} on an empty database whose clock stands still.
 */
abstract class AbstractFleetTests {

	static final Instant START = Instant.parse("2030-01-01T00:00:05Z");

	final CoreDatabase database = CoreDatabase.create();

	final Fleet fleet = new Fleet(this.database);

	final Workhorse web = this.fleet.web;

	@BeforeEach
	void freezeClock() {
		this.database.clock().freezeAt(START);
	}

	@AfterEach
	void stopNodes() {
		this.fleet.close();
		this.database.close();
	}

	static HandlerDefinition handler(String type, Handler<String> handler) {
		return HandlerDefinition.of(type, String.class, handler);
	}

	static HandlerDefinition working(String type) {
		return handler(type, (value, job) -> value);
	}

	static HandlerDefinition broken(String type) {
		return handler(type, (value, job) -> {
			throw new IllegalStateException("The provider is down");
		});
	}

	final List<String> summaries() {
		return this.fleet.issues().stream().map(Issue::summary).toList();
	}

	/**
	 * The kinds of the issues, with an exclamation mark for an error.
	 */
	final List<String> kinds() {
		return this.fleet.issues().stream().map((issue) -> issue.kind() + (issue.isError() ? "!" : "")).toList();
	}

	final void enqueue(String type, int jobs) {
		this.database.transaction()
			.executeWithoutResult(
					(status) -> IntStream.range(0, jobs).forEach((job) -> this.web.queue().enqueue(type, "x")));
	}

	final long succeeded(String type) {
		return this.database.jdbc().queryForObject("""
				select count(*) from workhorse.job join workhorse.job_outcome on job_id = id
				where type = ? and state = 'succeeded'""", Long.class, type);
	}

}
