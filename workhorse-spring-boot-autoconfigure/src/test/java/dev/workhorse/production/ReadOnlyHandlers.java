package dev.workhorse.production;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;

import javax.sql.DataSource;

import dev.workhorse.EnqueueRequest;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobFailureHandler;
import dev.workhorse.handler.JobHandler;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs a test's code as a handler or failure handler whose transaction is on the standby.
 */
class ReadOnlyHandlers {

	private final List<Script> scripts = new CopyOnWriteArrayList<>();

	private final JdbcTemplate jdbc;

	ReadOnlyHandlers(DataSource dataSource) {
		this.jdbc = new JdbcTemplate(dataSource);
	}

	EnqueueRequest request(Function<JobContext, Object> handler, Consumer<JobContext> failureHandler) {
		this.scripts.add(new Script(handler, failureHandler));
		return new EnqueueRequest("read-only", this.scripts.size() - 1);
	}

	@JobHandler(value = "read-only", maxAttempts = 3)
	@Transactional(readOnly = true)
	Object handle(int script, JobContext job) {
		requireStandby();
		return this.scripts.get(script).handler().apply(job);
	}

	@JobFailureHandler("read-only")
	@Transactional(readOnly = true)
	void handleFailure(int script, JobContext job) {
		requireStandby();
		this.scripts.get(script).failureHandler().accept(job);
	}

	private void requireStandby() {
		assertThat(this.jdbc.queryForObject("select pg_is_in_recovery()", Boolean.class)).as("on the standby").isTrue();
	}

	private record Script(Function<JobContext, Object> handler, Consumer<JobContext> failureHandler) {
	}

}
