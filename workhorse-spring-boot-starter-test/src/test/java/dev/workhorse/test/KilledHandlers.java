package dev.workhorse.test;

import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

import javax.sql.DataSource;

import dev.workhorse.Queue;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Five right and five wrong handlers, for a crash test and a worker alike. Each is to
 * leave exactly one entry "done" under the number in its payload.
 */
final class KilledHandlers {

	static final String TABLES = """
			create table entry (trial int, text text, key text, unique (trial, key))
			""";

	private final JdbcTemplate jdbc;

	/** Stands for another system: it has no points, and keeps what a dead JVM sent. */
	private final JdbcTemplate provider;

	private final TransactionTemplate transaction;

	private final Supplier<Queue> queue;

	KilledHandlers(DataSource application, DataSource provider, Supplier<Queue> queue) {
		this.jdbc = new JdbcTemplate(application);
		this.provider = new JdbcTemplate(provider);
		this.transaction = new TransactionTemplate(new JdbcTransactionManager(application));
		this.queue = queue;
	}

	List<HandlerDefinition> all() {
		return List.of(handler("right.book", this::book).inTransaction(), handler("wrong.book", this::book),
				handler("right.enqueue", this::enqueue).inTransaction(),
				handler("wrong.enqueue",
						(trial, job) -> this.transaction.executeWithoutResult((status) -> enqueue(trial, job))),
				handler("right.charge", (trial, job) -> chargeThenMark(trial, "charge")),
				handler("wrong.charge", (trial, job) -> chargeThenMark(trial, null)),
				handler("right.effect", (trial, job) -> chargeInEffect(trial, job, job.jobId().toString())),
				handler("wrong.effect", (trial, job) -> chargeInEffect(trial, job, "attempt " + job.attempt())),
				handler("right.code",
						(trial, job) -> mail(trial, job, job.effect("code", UUID.class, UUID::randomUUID)))
					.inTransaction(),
				handler("wrong.code",
						(trial, job) -> mail(trial, job, job.checkpoint("code", UUID.class, UUID::randomUUID)))
					.inTransaction());
	}

	/**
	 * The handler of the jobs that others enqueue.
	 */
	HandlerDefinition follower() {
		return handler("follow", (trial, job) -> add(this.jdbc, trial, "done", null)).inTransaction();
	}

	private static HandlerDefinition handler(String type, BiConsumer<Integer, JobContext> work) {
		return HandlerDefinition.of(type, Integer.class, (trial, job) -> {
			work.accept(trial, job);
			return null;
		});
	}

	private void book(int trial, JobContext job) {
		if (add(this.jdbc, trial, "seen", "payment")) {
			add(this.jdbc, trial, "done", null);
		}
	}

	private void enqueue(int trial, JobContext job) {
		this.queue.get().enqueue("follow", trial);
	}

	private void chargeThenMark(int trial, String key) {
		if (this.jdbc.queryForList("select 1 from entry where trial = ? and text = 'marked'", trial).isEmpty()) {
			add(this.provider, trial, "done", key);
			add(this.jdbc, trial, "marked", null);
		}
	}

	private void chargeInEffect(int trial, JobContext job, String key) {
		job.effect("charge", Boolean.class, () -> add(this.provider, trial, "done", key));
	}

	// done only if the stored code is the mailed one
	private void mail(int trial, JobContext job, UUID code) {
		job.effect("mail", Boolean.class, () -> add(this.provider, trial, code.toString(), "mail"));
		this.jdbc.update("insert into entry select trial, 'done' from entry where trial = ? and text = ?", trial,
				code.toString());
	}

	private static boolean add(JdbcTemplate jdbc, int trial, String text, String key) {
		return jdbc.update("insert into entry values (?, ?, ?) on conflict do nothing", trial, text, key) == 1;
	}

}
