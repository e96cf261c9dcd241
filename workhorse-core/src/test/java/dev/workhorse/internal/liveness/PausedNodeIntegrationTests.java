package dev.workhorse.internal.liveness;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.PausingPool;
import dev.workhorse.testsupport.PausingPool.Notice;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

@Tag(Kind.EXHAUSTIVE)
class PausedNodeIntegrationTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private final String type = database.unique("tick");

	@ParameterizedTest
	@EnumSource
	void nodeThatPausesInItsDeclarationStarts(Notice notice) {
		try (PausingPool pool = pausingFor(MINUTE, notice)) {
			start(pool);
			assertThat(pool.hasPaused()).isTrue();
			assertThat(database.jdbc().queryForList("select from workhorse.recurring_job where type = ?", this.type))
				.hasSize(1);
			this.nodes.close();
		}
	}

	@Test
	void sessionThatEndsBeforeTheLimitStillFailsTheStart() {
		try (PausingPool pool = pausingFor(Duration.ZERO, Notice.ERROR_OF_THE_SERVER)) {
			assertThatRuntimeException().isThrownBy(() -> start(pool));
			assertThat(pool.hasPaused()).isTrue();
		}
	}

	@Test
	void otherFailureOfSlowWorkIsNotRepeated() {
		AtomicInteger tries = new AtomicInteger();
		JdbcTemplate jdbc = database.jdbc();
		assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> PausedNode.repeatIfEnded(() -> {
			tries.incrementAndGet();
			NodeClock.advance(MINUTE);
			jdbc.execute("select 1 / 0");
		}));
		assertThat(tries).hasValue(1);
	}

	private PausingPool pausingFor(Duration length, Notice notice) {
		return new PausingPool(database.database(), "insert into workhorse.recurring_job", notice,
				() -> NodeClock.advance(length));
	}

	private void start(DataSource pool) {
		this.nodes.start(pool,
				(node) -> node.handler(HandlerDefinition.of(this.type, Void.class, (payload, job) -> null)
					.recurring(Recurrence.cron("@yearly"))));
	}

}
