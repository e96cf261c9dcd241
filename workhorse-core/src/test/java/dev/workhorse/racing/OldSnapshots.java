package dev.workhorse.racing;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

import dev.workhorse.DeadAttempts;
import dev.workhorse.runtime.WorkhorseBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Runs half of the rounds under an old snapshot, where nodes continue from their cursors
 * and track the open keys. Every rule of the other features must still hold.
 */
final class OldSnapshots implements Feature {

	private static final String SITUATION = "an old snapshot, with most jobs in the queue ";

	private static final int DEAD_ATTEMPTS = 15_000;

	private @Nullable Connection report;

	private Database database;

	private String favouredQueue;

	@Override
	public void configure(WorkhorseBuilder node, Round round) {
		if (this.report != null || !round.underAnOldSnapshot) {
			return;
		}
		this.favouredQueue = round.favouredQueue;
		this.database = round.database;
		try {
			this.report = round.application.getDataSource().getConnection();
			this.report.setAutoCommit(false);
			try (Statement statement = this.report.createStatement()) {
				statement.execute("set transaction isolation level repeatable read; select 1");
			}
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
		DeadAttempts.add(this.database.jdbc(), DEAD_ATTEMPTS);
	}

	@Override
	public void check(History history, Verdict verdict) {
		try (Connection held = this.report) {
			if (held != null && DeadAttempts.areKept(this.database.jdbc(), DEAD_ATTEMPTS)) {
				verdict.saw(SITUATION + this.favouredQueue);
			}
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Override
	public List<String> expected() {
		return Round.QUEUES.stream().map(SITUATION::concat).toList();
	}

}
