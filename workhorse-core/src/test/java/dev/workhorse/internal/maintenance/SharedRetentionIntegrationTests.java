package dev.workhorse.internal.maintenance;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.conductor.EmitOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.HandlerRetention;
import dev.workhorse.internal.observation.Listeners;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.dao.DataAccessException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Which retention applies if nodes have different settings, or none.
 */
class SharedRetentionIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	static final CoreDatabase database = CoreDatabase.frozenAt(START);

	private static final Duration LONG = Duration.ofDays(90);

	/** Longer than the lease of a setting. */
	private static final Duration A_WHILE = Duration.ofMinutes(12);

	SharedRetentionIntegrationTests() {
		super(database);
	}

	@Test
	void nodeWithoutSettingsKeepsJobsAndKeysForAWorkerThatHasOnlyStarted() {
		Workhorse worker = database.builder().manual().retention(LONG, null, LONG).build();
		worker.start();
		worker.stop(Duration.ZERO);
		InvokeOptions options = InvokeOptions.dedupeKey("welcome-7");
		UUID mail = invoke("work", options);
		runDue();
		UUID cancelled = enqueue("work", LATER);
		this.jobs.cancel(cancelled, ADA);
		cleanUpAfter(LONG.minus(HOUR));
		assertThat(invoke("work", options)).isEqualTo(mail);
		assertThat(List.of(mail, cancelled)).allMatch(this::exists);
		database.clock().advance(DAY);
		assertThat(invoke("work", options)).isNotEqualTo(mail);
		cleanUpAfter(Duration.ZERO);
		assertThat(List.of(mail, cancelled)).noneMatch(this::exists);
	}

	@Test
	void longestTimeAppliesWhileItsNodeRuns() {
		Maintenance longer = worker("shop", LONG);
		Maintenance shorter = worker("shop", HOUR);
		UUID job = run("work", NOW);
		for (int minutes = 0; minutes < 90; minutes += 10) {
			longer.run();
			database.clock().advance(Duration.ofMinutes(10));
			shorter.run();
		}
		assertThat(exists(job)).isTrue();
	}

	@Test
	void shorterTimeOfTheSameNodesAppliesOnceTheOthersHadTimeToStart() {
		worker("shop", LONG).run();
		UUID job = run("work", NOW);
		Maintenance shorter = worker("shop", HOUR);
		runAfter(DAY, shorter);
		assertThat(exists(job)).isTrue();
		runAfter(A_WHILE, shorter);
		assertThat(exists(job)).isFalse();
	}

	@Test
	void outageDoesNotLetTheFirstNodeThatReturnsShortenTheTime() {
		worker("shop", LONG).run();
		Maintenance shorter = worker("shop", HOUR);
		shorter.run();
		UUID job = run("work", NOW);
		database.jdbc().execute("alter table workhorse.declaration rename to unreachable");
		try {
			assertThatExceptionOfType(DataAccessException.class).isThrownBy(shorter::run);
		}
		finally {
			database.jdbc().execute("alter table workhorse.unreachable rename to declaration");
		}
		runAfter(DAY, shorter);
		assertThat(exists(job)).isTrue();
	}

	@Test
	void webNodeOrOtherApplicationShortensTheTimeOfStoppedWorkersOnlyAfter30Days() {
		worker("shop", LONG).run();
		UUID job = run("work", NOW);
		Maintenance web = node("shop", false, settings(HOUR, null));
		Maintenance other = worker("billing", HOUR);
		runAfter(Duration.ZERO, web, other);
		runAfter(Duration.ofDays(30), web, other);
		assertThat(exists(job)).isTrue();
		runAfter(A_WHILE, web);
		assertThat(exists(job)).isFalse();
	}

	@Test
	void longTimeStaysAfterItsSettingIsRemoved() {
		worker("shop", LONG).run();
		UUID job = run("work", NOW);
		Maintenance successor = worker("shop", null);
		runAfter(A_WHILE, successor);
		runAfter(Duration.ofDays(89), successor);
		assertThat(exists(job)).isTrue();
	}

	@Test
	void shortTimeAppliesOnEveryNodeUntilItsSettingIsRemoved() {
		worker("shop", HOUR).run();
		UUID first = run("work", NOW);
		runAfter(HOUR.plusSeconds(1), node("shop", false, RetentionSettings.DEFAULTS));
		assertThat(exists(first)).isFalse();
		UUID second = run("work", NOW);
		runAfter(HOUR.plusSeconds(1), worker("shop", null));
		assertThat(exists(second)).isTrue();
	}

	@Test
	void timeOfFailedJobsRemovesOpenDeadLettersUntilItsSettingIsRemoved() {
		node("shop", true, settings(null, LONG)).run();
		UUID open = run("call", NOW);
		Maintenance successor = worker("shop", null);
		runAfter(A_WHILE, successor);
		UUID dismissed = run("call", NOW);
		this.jobs.dismiss(dismissed, ADA);
		runAfter(LONG.minus(HOUR), successor);
		assertThat(exists(dismissed)).isTrue();
		runAfter(DAY, successor);
		assertThat(List.of(open, dismissed)).map(this::exists).containsExactly(true, false);
		node("shop", true, settings(null, LONG)).run();
		assertThat(exists(open)).isFalse();
	}

	@Test
	void noteOfAPurgeStaysAsLongAsAnotherNodeKeepsFailedJobs() {
		node("shop", true, settings(null, LONG)).run();
		database.jdbc().update("""
				insert into workhorse.job_event (job_id, at, kind)
				values (gen_random_uuid(), workhorse.clock(), 'purged')""");
		cleanUpAfter(LONG.minus(HOUR));
		assertThat(database.count("job_event")).isOne();
		cleanUpAfter(DAY);
		assertThat(database.count("job_event")).isZero();
	}

	@Test
	void eventAndItsKeyStayAsLongAsAnotherNodeSays() {
		node("shop", true, new RetentionSettings(null, null, null, Duration.ofDays(2), HOUR)).run();
		EmitOptions options = EmitOptions.dedupeKey("order-7");
		UUID event = this.node.conductor().emit("order.paid", Map.of(), options);
		database.jdbc().update("update workhorse.event set dispatched_at = emitted_at");
		cleanUpAfter(Duration.ofHours(47));
		assertThat(this.node.conductor().emit("order.paid", Map.of(), options)).isEqualTo(event);
		cleanUpAfter(Duration.ofHours(2));
		assertThat(database.count("event")).isZero();
	}

	@Test
	void handlersTimeAppliesToAJobThatIsCancelledWhileNoWorkerIsUp() {
		startAndStop(new HandlerRetention(null, LONG, LONG));
		UUID job = enqueue("report", LATER);
		this.jobs.cancel(job, ADA);
		assertThat(database.jdbc()
			.queryForObject("select workhorse.failed_until('report', now()) = now() + interval '2160 hours'",
					Boolean.class))
			.isTrue();
		cleanUpAfter(LONG.minus(HOUR));
		assertThat(exists(job)).isTrue();
		cleanUpAfter(DAY);
		assertThat(exists(job)).isFalse();
	}

	@Test
	void handlersTimeEndsOnceAWorkerRunsTheTypeWithoutIt() {
		startAndStop(new HandlerRetention(null, null, LONG));
		database.clock().advance(A_WHILE);
		startAndStop(HandlerRetention.CONFIGURED);
		UUID job = enqueue("report", LATER);
		this.jobs.cancel(job, ADA);
		cleanUpAfter(DAY.plus(HOUR));
		assertThat(exists(job)).isFalse();
	}

	private void startAndStop(HandlerRetention retention) {
		Workhorse worker = database.builder()
			.manual()
			.handler(HandlerDefinition.of("report", String.class, (payload, job) -> payload).retention(retention))
			.build();
		worker.start();
		Loops.of(worker).maintain();
		worker.stop(Duration.ZERO);
		database.jdbc().update("delete from workhorse.worker");
	}

	private boolean exists(UUID job) {
		return this.jobs.find(job).isPresent();
	}

	private static void runAfter(Duration time, Maintenance... nodes) {
		database.clock().advance(time);
		List.of(nodes).forEach(Maintenance::run);
	}

	private static Maintenance worker(String application, @Nullable Duration succeeded) {
		return node(application, true, settings(succeeded, null));
	}

	private static RetentionSettings settings(@Nullable Duration succeeded, @Nullable Duration failed) {
		return new RetentionSettings(succeeded, failed, null, null, Review.INTERVAL);
	}

	private static Maintenance node(String application, boolean runsJobs, RetentionSettings settings) {
		SchemaJdbc jdbc = new SchemaJdbc(database.dataSource(), "workhorse");
		SharedSettings shared = new SharedSettings(jdbc, new SharedSettings.Node(application, runsJobs, settings),
				Review.INTERVAL);
		return new Maintenance(jdbc, shared, new Listeners(List.of()), () -> {
		}, () -> {
		});
	}

}
