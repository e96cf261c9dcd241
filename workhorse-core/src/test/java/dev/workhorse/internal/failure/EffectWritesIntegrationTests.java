package dev.workhorse.internal.failure;

import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import dev.workhorse.CoreDatabase;
import dev.workhorse.conductor.EmitOptions;
import dev.workhorse.handler.Handler;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A worker fails a job whose effect writes in the handler's transaction, and no other.
 */
class EffectWritesIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final String type = database.unique("order");

	private final AtomicInteger charges = new AtomicInteger();

	/** The statements of the thread that counts them. */
	private final ThreadLocal<Integer> statements = ThreadLocal.withInitial(() -> 0);

	private final DataSource dataSource = StatementCounter
		.on(database.dataSource(), (sql) -> this.statements.set(this.statements.get() + 1))
		.dataSource();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.dataSource);

	private volatile Handler<String> handler = (payload, job) -> null;

	private final Workhorse node = Workhorse.builder(this.dataSource)
		.codec(CoreDatabase.CODEC)
		.maxAttempts(1)
		.handler(HandlerDefinition.of(this.type, String.class, (payload, job) -> this.handler.handle(payload, job))
			.inTransaction())
		.build();

	@BeforeEach
	void createTable() {
		this.jdbc.execute("create table receipt (id serial primary key); insert into receipt default values");
	}

	@AfterEach
	void stop() {
		this.node.stop(Duration.ofSeconds(10));
		this.jdbc.execute("drop table receipt");
	}

	@ParameterizedTest
	@ValueSource(strings = { "insert", "update", "delete in a query", "enqueue", "emit", "insert beside JPA" })
	void writeFailsTheJobAndWorksAfterTheEffect(String write) {
		AtomicBoolean cured = new AtomicBoolean();
		JobDetails failed = run((payload, job) -> {
			Callable<Object> work = () -> charge(job, () -> cured.get() || write(write, job));
			if (write.endsWith("JPA")) {
				withAnotherResource(work);
			}
			else {
				work.call();
			}
			return cured.get() && write(write, job);
		});
		assertThat(failed.state()).isEqualTo(JobState.FAILED);
		assertThat(failed.errors().get(0).message()).contains("effect 'charge'", this.type, "after the effect",
				"unchanged code succeeds without that write");
		cured.set(true);
		this.node.jobs().retry(failed.id(), this.type, new Audit("ada", "moved the call"));
		assertThat(awaitEnd(failed.id()).result()).isEqualTo("true");
		assertThat(this.charges).hasValue(1);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void handlerThatCatchesTheRefusalNeitherCommitsNorFallsBack(boolean fallsBack) {
		JobDetails job = run((payload, context) -> {
			try {
				return charge(context, () -> write("insert", context));
			}
			catch (RuntimeException ex) {
				return (fallsBack) ? context.effect("invoice", Integer.class, this.charges::incrementAndGet) : 0;
			}
		});
		assertThat(job.errors().get(0).message()).contains("after the effect");
		assertThat(this.charges).hasValue(1);
		assertThat(this.jdbc.queryForObject("select count(*) from receipt", Integer.class)).isOne();
	}

	private boolean write(String write, JobContext job) {
		switch (write) {
			case "update" -> this.jdbc.update("update receipt set id = 0");
			case "delete in a query" -> this.jdbc.queryForList("delete from receipt returning id");
			case "enqueue" -> this.node.queue().enqueue("mail", "receipt");
			case "emit" -> job.emit("charged", "receipt", EmitOptions.defaults());
			default -> this.jdbc.update("insert into receipt default values");
		}
		return true;
	}

	@ParameterizedTest
	@ValueSource(strings = { "select * from receipt", "select * from receipt for update",
			"select nextval('receipt_id_seq')", "update receipt set id = 0 where false",
			"create temporary table copy on commit drop as select * from receipt" })
	void workMayReadBetweenTheWritesOfItsHandlerAndKeepsNoLockOnTheCatalog(String sql) {
		JobDetails job = run((payload, context) -> {
			write("insert", context);
			charge(context, () -> {
				this.jdbc.execute(sql);
				context.progress("half");
				return this.node.jobs().find(context.jobId());
			});
			write("insert", context);
			return this.jdbc.queryForObject(
					"select count(*) from pg_locks where pid = pg_backend_pid() and relation = to_regclass('pg_class')",
					Integer.class);
		});
		assertThat(job.result()).isEqualTo("0");
	}

	@Test
	void workMayWriteInATransactionOfItsOwn() {
		TransactionTemplate own = new TransactionTemplate(new JdbcTransactionManager(this.dataSource));
		own.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		assertThat(run((payload, job) -> charge(job,
				() -> own.execute((status) -> write("insert", job) && write("enqueue", job))))
			.state()).isEqualTo(JobState.SUCCEEDED);
	}

	@Test
	void flushOfTheHandlersChangesIsNoWriteOfTheWork() {
		JobDetails job = run((payload, context) -> {
			Connection ofJpa = DataSourceUtils.getConnection(this.dataSource);
			DataSourceUtils.releaseConnection(ofJpa, this.dataSource);
			return withAnotherResource(() -> charge(context, () -> {
				this.jdbc.execute("select 1");
				return new JdbcTemplate(new SingleConnectionDataSource(ofJpa, true)).update("delete from receipt");
			}));
		});
		assertThat(job.state()).isEqualTo(JobState.SUCCEEDED);
	}

	@Test
	void workThatLeavesTheConnectionAloneCostsNoStatement() {
		JobDetails job = run((payload, context) -> {
			context.checkpoint("book", Boolean.class, () -> write("insert", context));
			int before = this.statements.get();
			charge(context, () -> true);
			int alone = this.statements.get() - before;
			context.effect("read", Integer.class, () -> this.jdbc.queryForObject("select 1", Integer.class)
					+ this.jdbc.queryForObject("select 2", Integer.class));
			return List.of(alone, this.statements.get() - before);
		});
		assertThat(job.result()).isEqualToIgnoringWhitespace("[0, 4]");
	}

	private Integer charge(JobContext job, Callable<?> more) {
		return job.effect("charge", Integer.class, () -> {
			more.call();
			return this.charges.incrementAndGet();
		});
	}

	private Object withAnotherResource(Callable<Object> work) throws Exception {
		TransactionSynchronizationManager.bindResource(this, "an entity manager");
		try {
			return work.call();
		}
		finally {
			TransactionSynchronizationManager.unbindResource(this);
		}
	}

	private JobDetails run(Handler<String> work) {
		this.handler = work;
		this.node.start();
		return awaitEnd(this.node.queue().enqueue(this.type, "order"));
	}

	private JobDetails awaitEnd(UUID id) {
		return Polling.await("the end of the job")
			.until(() -> this.node.jobs().find(id).orElseThrow(), (job) -> job.state().isFinished());
	}

}
