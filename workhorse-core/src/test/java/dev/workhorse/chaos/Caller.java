package dev.workhorse.chaos;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

import javax.sql.DataSource;

import dev.workhorse.Queue;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.internal.operations.bulk.SteppedCount;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.internal.view.OperatorWorkflows;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.runtime.Workhorse;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A thread of the application. It has subjects of its own, about which nobody else asks,
 * so that it knows what the last request was; what all callers share is for races.
 */
final class Caller {

	private static final List<Style> STYLES = List.of(Style.values());

	private static final int MOST_VERSIONS = 12;

	private static final AtomicInteger numbers = new AtomicInteger();

	private final Workhorse workhorse;

	private final TransactionTemplate transaction;

	private final JdbcTemplate jdbc;

	private final Requests requests;

	private final Random random;

	private final Map<String, Work> latest = new HashMap<>();

	Caller(Workhorse workhorse, DataSource dataSource, Requests requests, Random random) {
		this.workhorse = workhorse;
		DataSourceTransactionManager manager = new DataSourceTransactionManager(dataSource);
		manager.addListener(Workhorse.transactionListener());
		this.transaction = new TransactionTemplate(manager);
		this.jdbc = new JdbcTemplate(dataSource);
		this.requests = requests;
		this.random = random;
	}

	Queue queue() {
		return this.workhorse.queue();
	}

	Conductor conductor() {
		return this.workhorse.conductor();
	}

	OperatorWorkflows workflows() {
		return Internals.of(this.workhorse).workflows();
	}

	OperatorJobs jobs() {
		return Internals.of(this.workhorse).jobs();
	}

	/** Count a bulk action in one call, or in steps as the page does. */
	BulkProgress count(BulkAction action, JobSearch search) {
		return chance(50) ? SteppedCount.begin(this.workhorse, action, search).finish()
				: jobs().prepareBulk(action, search);
	}

	DataSource dataSource() {
		return this.jdbc.getDataSource();
	}

	RecurringJobs recurringJobs() {
		return this.workhorse.recurringJobs();
	}

	Random random() {
		return this.random;
	}

	/** Whether something is done that is done in some percent of all cases. */
	boolean chance(int percent) {
		return this.random.nextInt(100) < percent;
	}

	/**
	 * A number that no caller gets again.
	 */
	static int number() {
		return numbers.incrementAndGet();
	}

	/**
	 * A subject that was never asked about.
	 */
	static Work fresh(String kind) {
		return new Work(kind + "-" + number(), 1);
	}

	/**
	 * The next version of a subject of this caller.
	 */
	Work next(String kind) {
		return next(kind, 0);
	}

	/**
	 * The next version of one of several subjects.
	 */
	Work next(String kind, int place) {
		return this.latest.compute(kind + " " + place, (each, last) -> (last == null || last.version() == MOST_VERSIONS)
				? fresh(kind) : new Work(last.subject(), last.version() + 1));
	}

	/**
	 * Let some time pass, so that requests come at any moment in the life of a job.
	 */
	void pause(int mostMillis) {
		LockSupport.parkNanos(this.random.nextInt(mostMillis * 1_000_000));
	}

	/**
	 * Make a request somewhere in the life of a transaction, and remember it.
	 */
	void ask(String kind, Work work, Function<Work, Answer> request) {
		askAll(kind, List.of(work), (works) -> List.of(request.apply(work)));
	}

	/**
	 * Make several requests at once.
	 */
	void askAll(String kind, List<Work> works, Function<List<Work>, List<Answer>> request) {
		askAll(kind, works, STYLES, request);
	}

	/**
	 * Make a request with SQL of the caller's own, inside its transaction.
	 */
	void askWithSql(String kind, Work work, Function<JdbcTemplate, Answer> request) {
		askAll(kind, List.of(work), List.of(Style.WITHIN, Style.ROLLED_BACK, Style.ROLLED_BACK_TO_A_SAVEPOINT),
				(works) -> List.of(request.apply(this.jdbc)));
	}

	private void askAll(String kind, List<Work> works, List<Style> styles, Function<List<Work>, List<Answer>> request) {
		Style style = styles.get(this.random.nextInt(styles.size()));
		List<Answer> answers = new ArrayList<>();
		try {
			answers.addAll(style.call(this.transaction, () -> write(works), () -> request.apply(works)));
		}
		catch (RuntimeException ex) {
			if (!Outages.explain(ex)) {
				this.requests.addUnexpected(kind, style, ex);
			}
			// one that was lost may still take effect: the next must not be taken for a
			// later one
			this.latest.values()
				.removeIf((last) -> works.stream().anyMatch((work) -> work.subject().equals(last.subject())));
		}
		for (int i = 0; i < works.size(); i++) {
			this.requests.add(kind, works.get(i), style, (answers.isEmpty()) ? null : answers.get(i));
		}
	}

	private void write(List<Work> works) {
		works.forEach((work) -> this.jdbc.update("insert into note (subject, version) values (?, ?)", work.subject(),
				work.version()));
	}

	/**
	 * Do something that may be repeated until it succeeds.
	 */
	void maintain(String kind, Runnable action) {
		try {
			action.run();
		}
		catch (RuntimeException ex) {
			if (!Outages.explain(ex)) {
				this.requests.addUnexpected(kind, Style.ALONE, ex);
			}
		}
	}

}
