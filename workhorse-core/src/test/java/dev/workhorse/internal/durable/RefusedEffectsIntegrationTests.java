package dev.workhorse.internal.durable;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.Handler;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.internal.worker.Waits;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.dao.DataAccessResourceFailureException;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The database sees an effect's value only together with the attempt's result, and
 * refuses one of them. The chaos test found such jobs running without end.
 */
@Tag(Kind.EXHAUSTIVE)
class RefusedEffectsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.unused();

	@AutoClose
	private final Logs logs = new Logs();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private final String type = database.unique("order");

	private final List<String> charges = new CopyOnWriteArrayList<>();

	private final AtomicBoolean outage = new AtomicBoolean(true);

	// A check quotes the row with its time, so each of its refusals has another message.
	@BeforeAll
	static void refuseValues() {
		database.jdbc().execute("""
				create table booking (job_id uuid);
				alter table workhorse.checkpoint add check (value #>> '{}' <> 'bad');
				create function refuse() returns trigger language plpgsql
				as $$ begin raise program_limit_exceeded; end $$;
				create trigger refuse before insert on workhorse.checkpoint
				for each row when (new.value #>> '{}' = 'large') execute function refuse();
				create function refuse_unwanted() returns trigger language plpgsql
				as $$ begin raise check_violation; end $$;
				create trigger refuse_unwanted before insert on workhorse.checkpoint
				for each row when (new.value #>> '{}' = 'unwanted') execute function refuse_unwanted();
				create sequence tries;
				create function refuse_once() returns trigger language plpgsql
				as $$ begin
				  if nextval('tries') = 1 then raise check_violation using message = 'secret'; end if;
				  return new;
				end $$;
				create trigger refuse_once before insert on workhorse.checkpoint
				for each row when (new.value #>> '{}' = 'once') execute function refuse_once();
				create trigger refuse_once before insert on workhorse.job_outcome
				for each row when (concat(new.result, new.error) like '%passing%') execute function refuse_once();
				alter table workhorse.job_outcome add check (concat(result, error) not like '%secret%');
				""");
	}

	@BeforeEach
	void forgetTries() {
		database.jdbc().execute("alter sequence tries restart");
	}

	@ParameterizedTest
	@ValueSource(strings = { "bad", "large", "unwanted" })
	void valueThatIsRefusedAtTheCommitFailsItsJob(String value) {
		UUID id = enqueue(value);
		startInAnOutage(handler(this::charge).inTransaction());
		assertFailedByItsEffect(id);
		assertThat(this.charges).containsExactly(value);
	}

	@Test
	void valueThatIsRefusedAfterARollbackFailsItsJob() {
		UUID id = enqueue("bad");
		startInAnOutage(handlerWithItsOwnTransaction());
		assertFailedByItsEffect(id);
		assertThat(this.charges).containsExactly("bad");
	}

	@Test
	void valueThatIsRefusedAfterABatchHasRolledBackFailsOnlyItsJob() {
		UUID refused = enqueue("bad");
		UUID other = enqueue("good");
		startInAnOutage(batchHandler());
		assertFailedByItsEffect(refused);
		this.nodes.await(other, JobState.SUCCEEDED);
		assertThat(this.charges).containsExactlyInAnyOrder("bad", "good");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void valueThatIsRefusedOnlyOnceAfterARollbackIsKept(boolean batch) {
		UUID id = enqueue("once");
		startInAnOutage((batch) ? batchHandler() : handlerWithItsOwnTransaction());
		assertThat(this.nodes.await(id, JobState.SUCCEEDED).attempt()).isOne();
		assertThat(this.charges).containsExactly("once");
		assertThat(tries()).isEqualTo(2);
	}

	@Test
	void resultThatIsRefusedOnlyOnceIsKept() {
		UUID id = enqueue("passing");
		this.nodes.start((node) -> node.workOn(this.type, 1).handler(handler((value, job) -> value)));
		assertThat(this.nodes.await(id, JobState.SUCCEEDED).attempt()).isOne();
		assertThat(this.nodes.job(id).errors()).isEmpty();
		assertThat(tries()).isEqualTo(2);
	}

	@Test
	void failureThatIsRefusedOnlyOnceKeepsItsError() {
		UUID id = enqueue("passing");
		this.nodes.start((node) -> node.workOn(this.type, 1).handler(handler((value, job) -> {
			throw new PermanentFailureException(value);
		})));
		assertThat(this.nodes.await(id, JobState.FAILED).attempt()).isOne();
		assertThat(this.nodes.job(id).errors()).singleElement()
			.satisfies((error) -> assertThat(error.message()).isEqualTo("passing"));
		assertThat(tries()).isEqualTo(2);
	}

	@Test
	void effectIsKeptIfOnlyTheResultIsRefused() {
		UUID id = enqueue("good");
		startInAnOutage(handler((value, job) -> {
			charge(value, job);
			throw new PermanentFailureException("secret");
		}).inTransaction());
		this.nodes.await(id, JobState.FAILED);
		assertThat(this.nodes.job(id).errors().get(0).message()).startsWith("The result of the attempt cannot");
		assertThat(database.jdbc().queryForList("select from workhorse.checkpoint where job_id = ?", id)).hasSize(1);
	}

	@Test
	void effectThatIsAcceptedAtItsSecondTryIsKeptIfTheResultIsRefused() {
		UUID id = database.queue()
			.enqueue(this.type, "once", EnqueueOptions.defaults().queue(this.type).maxAttempts(1));
		start(handler(this::charge).inTransaction());
		Waits.EFFECT.skipUntil(() -> database.jdbc().queryForObject("select is_called from tries", Boolean.class));
		this.outage.set(false);
		this.nodes.await(id, JobState.FAILED);
		assertThat(database.jdbc().queryForList("select from workhorse.checkpoint where job_id = ?", id)).hasSize(1);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void transactionalHandlerThatHasLostItsConnectionDoesNotRepeatARefusedEffect(boolean delayed) {
		UUID id = enqueue("bad");
		HandlerDefinition handler = handler((value, job) -> {
			int backend = database.jdbc().queryForObject("select pg_backend_pid()", Integer.class);
			return job.effect("charge", String.class, () -> {
				this.charges.add(value);
				terminate(backend);
				return value;
			});
		}).inTransaction();
		if (delayed) {
			startInAnOutage(handler);
		}
		else {
			this.outage.set(false);
			start(handler);
		}
		assertFailedByItsEffect(id);
		assertThat(this.charges).containsExactly("bad");
	}

	@Test
	void jobFailsEvenIfTheErrorThatQuotesItsResultIsRefused() {
		UUID id = enqueue("secret");
		this.nodes.start((node) -> node.workOn(this.type, 1).handler(handler((value, job) -> value)));
		this.nodes.await(id, JobState.FAILED);
		assertThat(this.nodes.job(id).errors().get(0).message()).startsWith("The result of the attempt cannot");
	}

	@Test
	void jobRunsAgainIfEveryOutcomeOfItsAttemptIsRefused() {
		UUID id = enqueue("good");
		database.jdbc()
			.execute("alter table workhorse.job_outcome add check (job_id <> '%s' or attempt > 1)".formatted(id));
		AtomicInteger runs = new AtomicInteger();
		this.nodes.start((node) -> node.workOn(this.type, 1).handler(handler((value, job) -> runs.incrementAndGet())));
		Polling.await("the node to give up").until(() -> !this.logs.containing("so the job runs again").isEmpty());
		this.nodes.pass(Nodes.LONG_LEASE.multipliedBy(2));
		this.nodes.await(id, JobState.SUCCEEDED);
		assertThat(runs).hasValue(2);
	}

	private String charge(String value, JobContext job) {
		database.jdbc().update("insert into booking values (?)", job.jobId());
		return job.effect("charge", String.class, () -> {
			this.charges.add(value);
			return value;
		});
	}

	private static int tries() {
		return database.jdbc().queryForObject("select last_value from tries", Integer.class);
	}

	private static void terminate(int backend) throws SQLException {
		try (Connection connection = database.database().newConnection();
				Statement statement = connection.createStatement()) {
			statement.execute("select pg_terminate_backend(%d, 60000)".formatted(backend));
		}
	}

	private HandlerDefinition handler(Handler<String> handler) {
		return HandlerDefinition.of(this.type, String.class, handler);
	}

	private HandlerDefinition handlerWithItsOwnTransaction() {
		return handler((value, job) -> database.transaction().execute((status) -> charge(value, job)));
	}

	private HandlerDefinition batchHandler() {
		return HandlerDefinition
			.ofBatch(this.type, String.class, 10,
					(items) -> items.forEach((item) -> charge(item.payload(), item.context())))
			.inTransaction();
	}

	private UUID enqueue(String value) {
		return database.queue().enqueue(this.type, value, EnqueueOptions.defaults().queue(this.type).maxAttempts(3));
	}

	/**
	 * Start a node whose worker can store no effect until a handler has stopped waiting.
	 */
	private void startInAnOutage(HandlerDefinition handler) {
		start(handler);
		Waits.EFFECT.skipUntil(() -> !this.logs.containing("'charge' of job").isEmpty());
		this.outage.set(false);
	}

	private void start(HandlerDefinition handler) {
		DataSource worker = StatementCounter.on(database.dataSource(), (sql) -> {
			if (this.outage.get() && sql.contains("insert into workhorse.checkpoint")) {
				throw new DataAccessResourceFailureException("The connection is lost");
			}
		}).dataSource();
		this.nodes.start((node) -> node.workerDataSource(worker).workOn(this.type, 1).handler(handler));
	}

	private void assertFailedByItsEffect(UUID id) {
		assertThat(this.nodes.await(id, JobState.FAILED).attempt()).isOne();
		assertThat(this.nodes.job(id).errors()).singleElement().satisfies((error) -> {
			assertThat(error.type()).isEqualTo(PermanentFailureException.class.getName());
			assertThat(error.message()).startsWith("The value of effect 'charge' cannot be stored");
		});
		assertThat(database.jdbc().queryForList("select from booking where job_id = ?", id)).isEmpty();
	}

}
