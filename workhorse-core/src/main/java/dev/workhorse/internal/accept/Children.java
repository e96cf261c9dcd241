package dev.workhorse.internal.accept;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.List;
import java.util.UUID;

import dev.workhorse.handler.ChildOptions;
import dev.workhorse.internal.accept.Acceptance.EntryPoint;
import dev.workhorse.internal.json.CallMemory;
import dev.workhorse.internal.observation.Listeners;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.observation.RequestOutcome;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Accepts the child jobs that running handlers start. A parent has at most one child of
 * each name.
 */
public final class Children {

	private static final SqlStatement ACCEPT_CHILD = SqlStatement.load(Children.class, "accept-child.sql");

	private final CallerTransaction transaction;

	private final RequestReader requestReader;

	private final Acceptance jobEnqueuer;

	private final EntryPoint outcomeReporting;

	public Children(CallerTransaction transaction, RequestReader reader, Acceptance acceptance, Listeners listeners) {
		this.transaction = transaction;
		this.requestReader = reader;
		this.jobEnqueuer = acceptance;
		this.outcomeReporting = new EntryPoint(Decision::outcome, (decided) -> {
			// A handler that runs again requests the same children again, so report only
			// the new children.
			if (decided.outcome() == RequestOutcome.ACCEPTED) {
				listeners.tell((listener) -> listener.onEnqueue(decided));
			}
		}, true);
	}

	/**
	 * Start a child job, unless its parent already has a child with the same name.
	 * @return the id of the new or existing child, or {@code null} if the parent's
	 * attempt has lost its lease
	 */
	public @Nullable UUID start(Child child) {
		List<Decision> decisions = CallMemory.runWithSharedBudget(() -> acceptChild(child));
		return (decisions.isEmpty()) ? null : decisions.get(0).jobId();
	}

	private List<Decision> acceptChild(Child child) {
		JobRequest request = this.requestReader.read(child.type(), child.payload(), child.options().given());
		return this.jobEnqueuer.accept(List.of(request), this.outcomeReporting, (requests) -> {
			MapSqlParameterSource values = RequestColumn.parameters(requests.get(0))
				.addValue("parent_id", child.parentId())
				.addValue("fence", child.fence())
				.addValue("child_name", child.name(), Types.VARCHAR)
				.addValue("cancel_with_parent", child.options().isCancelledWithParent(), Types.BOOLEAN)
				.addValue("depth", child.depth(), Types.SMALLINT);
			return this.transaction.write("start a child", (session) -> {
				session.recordJobRunLock(child.parentId());
				return session.jdbc().query(ACCEPT_CHILD, values, (row, index) -> readDecision(row));
			});
		});
	}

	private static Decision readDecision(ResultSet row) throws SQLException {
		Long due = PostgresRequests.dueMillis(row);
		return new Decision((due != null) ? RequestOutcome.ACCEPTED : RequestOutcome.REPLAYED,
				row.getObject("job_id", UUID.class), due);
	}

	/**
	 * A child to be started.
	 *
	 * @param parentId the parent's job
	 * @param fence the fencing token that proves the lease of the parent's attempt
	 * @param depth how many ancestors the child has
	 * @param name the name that identifies the child within its parent
	 * @param type the job type
	 * @param payload the payload for the child's handler
	 * @param options the child's options
	 */
	public record Child(UUID parentId, long fence, int depth, String name, String type, @Nullable Object payload,
			ChildOptions options) {

	}

}
