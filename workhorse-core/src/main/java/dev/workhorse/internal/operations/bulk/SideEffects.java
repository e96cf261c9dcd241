package dev.workhorse.internal.operations.bulk;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.transaction.Settings;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.Consequence;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Counts the unselected jobs that a bulk action would also change, or would allow to
 * start, such as children and dependents.
 */
final class SideEffects {

	private static final SqlStatement NEXT_UNCOUNTED_JOBS = SqlStatement
		.load(SideEffects.class, "next-uncounted-jobs.sql")
		.plannedAnew();

	private static final SqlStatement FIND_CONSEQUENCES = SqlStatement.load(SideEffects.class, "find-consequences.sql")
		.plannedAnew();

	private static final SqlStatement FIND_ELIGIBLE_JOBS = SqlStatement
		.load(SideEffects.class, "find-eligible-jobs.sql")
		.withGenericPlan();

	static final int MAX_TYPES_PER_CONSEQUENCE = 5;

	/**
	 * The kinds of side effect that count toward the number of related jobs that a bulk
	 * action changes although they were not selected.
	 */
	private static final Set<String> KINDS_COUNTED_AS_RELATIVES = Set.of("cancelled", "failed", "retried");

	private final CallerTransaction transaction;

	private final BulkOperations operations;

	SideEffects(CallerTransaction transaction, BulkOperations operations) {
		this.transaction = transaction;
		this.operations = operations;
	}

	/**
	 * Store the dead letters that a retry reruns together with the selected ones in the
	 * list {@link CountList#RELATIVES}.
	 * @param after the result of the previous call, or {@code null} to begin
	 * @return where to continue, or {@code null} if all are stored
	 */
	@Nullable String listRetriedRelatives(SchemaJdbc jdbc, PreparedAction action, @Nullable String after,
			BooleanSupplier timeIsUp) {
		UUID last = (after != null) ? UUID.fromString(after) : new UUID(0, 0);
		do {
			last = listRelativesOfNextSlice(jdbc, action, last);
		}
		while (last != null && !timeIsUp.getAsBoolean());
		return (last != null) ? last.toString() : null;
	}

	private @Nullable UUID listRelativesOfNextSlice(SchemaJdbc jdbc, PreparedAction action, UUID after) {
		MapSqlParameterSource values = this.operations.countParameters(action)
			.addValue("max_jobs", BulkSlices.jobsPerSlice())
			.addValue("after_id", after);
		List<UUID> slice = jdbc.query(NEXT_UNCOUNTED_JOBS, values, BulkSteps::id);
		if (slice.isEmpty()) {
			return null;
		}
		BulkSelection.addToList(jdbc, CountList.RELATIVES.idFor(action.id()),
				this.operations.of(action.kind()).relatedDeadLetters(jdbc, slice));
		return slice.get(slice.size() - 1);
	}

	/**
	 * Count the side effects of the jobs in the lists {@link CountList#LINKED} and
	 * {@link CountList#RELATIVES}.
	 * @param name the name of the operation, for messages
	 */
	Counted count(PreparedAction action, String name) {
		boolean deletes = this.operations.of(action.kind()).effect() == BulkOperation.Effect.DELETES;
		MapSqlParameterSource values = this.operations.countParameters(action)
			.addValue("ending", (deletes) ? "removed" : "cancelled")
			.addValue("reruns", action.kind() == BulkAction.Kind.RETRY || action.kind() == BulkAction.Kind.REDRIVE)
			.addValue("max_types", MAX_TYPES_PER_CONSEQUENCE);
		return new Counted(this.transaction.writeMany(name, (session) -> session.jdbc()
			.query(action.planned(FIND_CONSEQUENCES), values, SideEffects::readConsequence)));
	}

	static Consequence readConsequence(ResultSet row, int index) throws SQLException {
		return new CountedConsequence(row.getString("kind"), row.getLong("jobs"), SqlValues.texts(row, "types"),
				row.getObject("job_id", UUID.class));
	}

	/**
	 * For a dry run, count the eligible dead letters and the related jobs, such as
	 * parents and dependents, that would change with them. Nothing is written. To avoid
	 * counting a job twice, ids are kept in memory, but only for jobs that may have
	 * related jobs.
	 */
	long countAffectedJobs(BulkAction request, JobSource jobs) {
		BulkOperation operation = this.operations.of(request.kind());
		MapSqlParameterSource values = PreparedAction.of(request, null, CountPosition.start(false)).values();
		AtomicLong single = new AtomicLong();
		Set<UUID> related = new HashSet<>();
		jobs.forEachPage((ids) -> {
			List<EligibleJob> page = this.transaction.queryMany(FIND_ELIGIBLE_JOBS,
					values.addValue("ids", SqlArrays.uuid(ids)),
					(row, index) -> new EligibleJob(row.getObject("id", UUID.class), row.getBoolean("related")));
			single.addAndGet(page.stream().filter((job) -> !job.related()).count());
			List<UUID> uncounted = page.stream()
				.filter(EligibleJob::related)
				.map(EligibleJob::id)
				.filter((id) -> !related.contains(id))
				.toList();
			related.addAll(uncounted);
			related.addAll(this.transaction.execute((session) -> session.with(Settings.NO_JIT_OR_SEQSCAN,
					() -> operation.relatedDeadLetters(session.jdbc(), uncounted))));
		});
		return single.get() + related.size();
	}

	/**
	 * The side effects of an action.
	 *
	 * @param consequences what happens to other jobs, by kind
	 */
	record Counted(List<Consequence> consequences) {

		long relatives() {
			return this.consequences.stream()
				.filter((consequence) -> KINDS_COUNTED_AS_RELATIVES.contains(consequence.kind()))
				.mapToLong(Consequence::jobs)
				.sum();
		}

	}

	/**
	 * A job that a bulk action applies to.
	 *
	 * @param id the job
	 * @param related whether it may have related jobs, such as a parent, children or
	 * dependents
	 */
	private record EligibleJob(UUID id, boolean related) {
	}

}
