package dev.workhorse.internal.link;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.api.Labeled;
import dev.workhorse.internal.json.ChangedResult;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.Queries;
import dev.workhorse.operations.JobState;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.workflow.GroupProgress;
import dev.workhorse.workflow.LinkKind;
import dev.workhorse.workflow.LinkedJob;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Reads the prerequisites and dependents of a job. The returned streams fetch one page at
 * a time, and hold no connection in between.
 */
public final class LinkQueries {

	/**
	 * The max number of jobs and links that are read to traverse one workflow.
	 */
	public static final int MAX_TRAVERSED_WORKFLOW_ROWS = 500_000;

	private static final SqlStatement COUNT_LINKS = SqlStatement.load(LinkQueries.class, "count-links.sql");

	/**
	 * Tells whether a job exists, and whether it is a group's callback (the job that runs
	 * after all members have ended).
	 */
	private static final SqlStatement FIND_LINKED_JOB = SqlStatement.load(LinkQueries.class, "find-linked-job.sql");

	private static final SqlStatement LIST_PREREQUISITES = SqlStatement.load(LinkQueries.class,
			"list-prerequisites.sql");

	private static final SqlStatement LIST_DEPENDENTS = SqlStatement.load(LinkQueries.class, "list-dependents.sql");

	/**
	 * Reads the result of a prerequisite or dependent job.
	 */
	private static final SqlStatement FIND_LINKED_RESULT = SqlStatement.load(LinkQueries.class,
			"find-linked-result.sql");

	private static final int PAGE_SIZE = 250;

	private static final int MAX_LISTED_RESULT_BYTES = 4_096;

	private final Queries primary;

	/** Chooses where to read the links of a job. */
	private final Function<UUID, Queries> queriesAbout;

	private final PayloadCodec codec;

	public LinkQueries(Queries primary, Function<UUID, Queries> queriesAbout, PayloadCodec codec) {
		this.primary = primary;
		this.queriesAbout = queriesAbout;
		this.codec = codec;
	}

	public GroupProgress progress(UUID jobId) {
		return this.queriesAbout.apply(jobId)
			.queryMany(COUNT_LINKS, new MapSqlParameterSource("id", jobId),
					(row, index) -> new GroupCounts(row.getInt("total"), row.getInt("pending"), row.getInt("succeeded"),
							row.getInt("failed"), row.getInt("cancelled"), row.getInt("removed")))
			.stream()
			.findFirst()
			.orElseThrow(() -> unknownJobException(jobId));
	}

	public void requireGroup(UUID groupId) {
		if (!isGroupCallback(this.primary, groupId).orElse(false)) {
			throw new InvalidRequestException("groupId", "the id of a stored group, as enqueueGroup returns it",
					String.valueOf(groupId));
		}
	}

	public Stream<LinkedJob> prerequisites(UUID jobId, boolean withSucceeded) {
		return stream(LIST_PREREQUISITES, jobId,
				new MapSqlParameterSource("after", 0).addValue("with_succeeded", withSucceeded)
					.addValue("max_bytes", MAX_LISTED_RESULT_BYTES));
	}

	public Stream<LinkedJob> dependents(UUID jobId) {
		return stream(LIST_DEPENDENTS, jobId, new MapSqlParameterSource("after", new UUID(0, 0)));
	}

	private Stream<LinkedJob> stream(SqlStatement statement, UUID jobId, MapSqlParameterSource values) {
		Queries queries = this.queriesAbout.apply(jobId);
		List<LinkedJobAtPosition> first = queries.queryWithGenericPlan(statement,
				values.addValue("id", jobId).addValue("max_jobs", PAGE_SIZE), (row, index) -> read(queries, row));
		if (first.isEmpty() && isGroupCallback(queries, jobId).isEmpty()) {
			throw unknownJobException(jobId);
		}
		return Stream.iterate(first, (page) -> !page.isEmpty(), (page) -> nextPage(queries, statement, values, page))
			.flatMap(List::stream)
			.map(LinkedJobAtPosition::job);
	}

	private List<LinkedJobAtPosition> nextPage(Queries queries, SqlStatement statement, MapSqlParameterSource values,
			List<LinkedJobAtPosition> page) {
		if (page.size() < PAGE_SIZE) {
			return List.of();
		}
		return queries.queryWithGenericPlan(statement, values.addValue("after", page.get(PAGE_SIZE - 1).position()),
				(row, index) -> read(queries, row));
	}

	private LinkedJobAtPosition read(Queries queries, ResultSet row) throws SQLException {
		UUID jobId = row.getObject("job_id", UUID.class);
		String state = row.getString("state");
		String listed = row.getString("result");
		boolean hasResult = row.getBoolean("has_result");
		String lost = row.getString("lost");
		Function<Class<?>, @Nullable Object> reader = (type) -> {
			ChangedResult.refuse(jobId, lost, type);
			return (hasResult) ? this.codec.read((listed != null) ? listed : fetchResult(queries, jobId), type) : null;
		};
		return new LinkedJobAtPosition(row.getObject("position"),
				new ListedLink(jobId, Labeled.of(LinkKind.class, row.getString("kind")), row.getString("type"),
						(state.equals("removed")) ? null : JobState.of(state), row.getString("error"), reader));
	}

	private static String fetchResult(Queries queries, UUID jobId) {
		return find(queries, FIND_LINKED_RESULT, jobId, (row, index) -> Optional.ofNullable(row.getString("result")))
			.orElseThrow(() -> jobRemovedException(jobId))
			.orElseThrow(() -> new IllegalStateException(
					"The result of job %s was erased; catch this exception to continue without it".formatted(jobId)));
	}

	private static Optional<Boolean> isGroupCallback(Queries queries, UUID jobId) {
		return find(queries, FIND_LINKED_JOB, jobId, (row, index) -> row.getBoolean("callback"));
	}

	private static <T> Optional<T> find(Queries queries, SqlStatement statement, UUID jobId, RowMapper<T> mapper) {
		return queries.query(statement, new MapSqlParameterSource("id", jobId), mapper).stream().findFirst();
	}

	private static InvalidRequestException unknownJobException(UUID jobId) {
		return new InvalidRequestException("jobId", "the id of a stored job", String.valueOf(jobId));
	}

	private static IllegalStateException jobRemovedException(UUID jobId) {
		return new IllegalStateException(
				"Job %s is no longer stored; read its result before its dependents finish, or keep it longer"
					.formatted(jobId));
	}

	private record LinkedJobAtPosition(Object position, LinkedJob job) {
	}

	/**
	 * One entry in the list of a job's prerequisites or dependents.
	 */
	private record ListedLink(UUID jobId, LinkKind kind, @Nullable String type, @Nullable JobState state,
			@Nullable String error, Function<Class<?>, @Nullable Object> reader) implements LinkedJob {

		@Override
		@SuppressWarnings("unchecked") // Class.cast rejects primitive types.
		public <T> @Nullable T result(Class<T> resultType) {
			if (this.state != JobState.SUCCEEDED) {
				throw new IllegalStateException(
						"Job %s has not succeeded, so it has no result; check state() first".formatted(this.jobId));
			}
			if (this.type == null) {
				throw jobRemovedException(this.jobId);
			}
			return (T) this.reader.apply(resultType);
		}

		@Override
		public String toString() {
			return "LinkedJob[jobId=%s, kind=%s, type=%s, state=%s]".formatted(this.jobId, this.kind, this.type,
					this.state);
		}

	}

}
