package dev.workhorse.internal.maintenance;

import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.internal.schema.JobSchema;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.released.ReleasedDump;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the clean-up statements of 0.12.0, as a node without any property does.
 */
class EarlierCleanUpIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	static final CoreDatabase database = CoreDatabase.frozenAt(START);

	private static final SqlStatement FIND = SqlStatement.read("dev/workhorse/released/clean-up/find-old-outcomes.sql");

	private static final SqlStatement REMOVE = SqlStatement
		.read("dev/workhorse/released/clean-up/remove-finished-jobs.sql");

	private static final Duration LONG = Duration.ofDays(90);

	EarlierCleanUpIntegrationTests() {
		super(database);
	}

	@Test
	void keepsWhatTheStoreKeepsAndRemovesItAfterwards() {
		new Maintenance(database.dataSource(), "workhorse", new RetentionSettings(LONG, LONG, LONG, null, HOUR)).run();
		run("work", NOW);
		run("call", NOW);
		this.jobs.cancel(enqueue("work", LATER), ADA);
		assertThat(removeAfter(LONG, DAY)).isZero();
		assertThat(removeAfter(HOUR, DAY)).isEqualTo(3);
	}

	@Test
	void keepsOpenDeadLettersAndThoseThatWereClosedRecently() {
		UUID open = run("call", NOW);
		UUID dismissed = run("call", NOW);
		assertThat(removeAfter(LONG, DAY)).isZero();
		this.jobs.dismiss(dismissed, ADA);
		assertThat(removeAfter(HOUR, DAY)).isZero();
		cleanUpAfter(Duration.ZERO);
		assertThat(removeAfter(Duration.ofDays(13), DAY)).isZero();
		assertThat(removeAfter(DAY, DAY)).isOne();
		assertThat(this.jobs.find(open)).isPresent();
	}

	@Test
	void followsItsOwnPropertyWhileTheStoreHasNoTime() {
		run("work", NOW);
		assertThat(removeAfter(HOUR.plusSeconds(1), HOUR)).isOne();
	}

	@Test
	void upgradeStoresTheLongerTimesAndOrderedQueuesOfItsNodes() throws Exception {
		try (TestDatabase earlier = ReleasedDump.VERSION_9.restore()) {
			JdbcTemplate jdbc = new JdbcTemplate(earlier.dataSource());
			jdbc.execute("""
					delete from workhorse.node_setup;
					insert into workhorse.node_setup (
					  id, reported_at, valid_until, succeeded_ms, failed_ms, cancelled_ms, events_ms, runs_jobs, name,
					  warning_names, warning_texts
					)
					select gen_random_uuid(), now(), now(), ms, 1209600000, 0, 86400000, true, 'old', '{}', '{}'
					from unnest(array[7776000000, 172800000, 86400000]) as ms;
					update workhorse.worker
					set alive_until = now() + interval '1 hour',
					  queue_limits = '{"accounts": {"ordered": true}, "default": {"ordered": false}}'""");
			new JobSchema(earlier.dataSource(), "workhorse").migrate();
			assertThat(jdbc.queryForList("select concat_ws(' ', kind, name, value -> 'ms') from workhorse.declaration",
					String.class))
				.containsExactlyInAnyOrder("retention succeeded of 0.12.0 7776000000", "ordered-queue accounts");
		}
	}

	private static long removeAfter(Duration time, Duration succeeded) {
		database.clock().advance(time);
		SchemaJdbc jdbc = new SchemaJdbc(database.dataSource(), "workhorse");
		Map<String, Duration> retentions = Map.of("succeeded", succeeded, "failed", Duration.ofDays(14), "cancelled",
				DAY);
		long removed = 0;
		for (Map.Entry<String, Duration> state : retentions.entrySet()) {
			long millis = state.getValue().toMillis();
			List<UUID> ids = jdbc.query(FIND,
					new MapSqlParameterSource("state", state.getKey()).addValue("retention_ms", millis)
						.addValue("after_at", OffsetDateTime.MIN)
						.addValue("after_id", new UUID(0, 0))
						.addValue("max_rows", 1_000),
					(row, index) -> row.getObject("id", UUID.class));
			removed += jdbc.queryOne(REMOVE, new MapSqlParameterSource("ids", SqlArrays.uuid(ids))
				.addValue("retentions_ms", "{\"%s\": %s}".formatted(state.getKey(), millis)),
					(row, index) -> row.getLong("jobs"));
		}
		return removed;
	}

}
