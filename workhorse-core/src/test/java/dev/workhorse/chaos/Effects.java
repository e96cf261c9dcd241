package dev.workhorse.chaos;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.UUID;

import javax.sql.DataSource;

import dev.workhorse.handler.JobContext;
import dev.workhorse.internal.worker.attempt.Attempt;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * What handlers did, a row for each run: an effect on the world that stays, whatever
 * becomes of the attempt.
 */
final class Effects {

	private static final String RECORD = """
			insert into effect (run, job_id, type, subject, version, attempt, fence, node)
			values (?, ?, ?, ?, ?, ?, ?, ?)
			""";

	private final JdbcTemplate jdbc;

	/**
	 * Note effects.
	 * @param dataSource connections of its own, so that no transaction of a handler is
	 * joined
	 */
	Effects(DataSource dataSource) {
		this.jdbc = new JdbcTemplate(dataSource);
	}

	/**
	 * Note that a handler runs.
	 * @return names this run
	 */
	UUID record(Work work, JobContext job, String node) {
		UUID run = UUID.randomUUID();
		this.jdbc.update(RECORD, run, job.jobId(), job.type(), work.subject(), work.version(), job.attempt(),
				Attempt.of(job).lease().fence(), node);
		return run;
	}

	/**
	 * Note that a handler has been running until now.
	 */
	void recordSpan(Work work, JobContext job, Instant began) {
		this.jdbc.update("insert into span values (?, ?, ?, ?, tstzrange(?, ?))", job.jobId(),
				Attempt.of(job).lease().fence(), job.type(), work.subject(), began.atOffset(ZoneOffset.UTC),
				OffsetDateTime.now(ZoneOffset.UTC));
	}

}
