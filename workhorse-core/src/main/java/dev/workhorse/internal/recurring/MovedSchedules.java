package dev.workhorse.internal.recurring;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

import dev.workhorse.internal.api.PrintableText;
import dev.workhorse.internal.setup.SetupWarning;
import dev.workhorse.internal.setup.SetupWarnings;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.view.WorkerNode;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Warns of stored schedules whose {@link JobType} has got another queue since they were
 * put. It checks at the start of a node, and then only while there are such schedules.
 */
public final class MovedSchedules {

	private static final SqlStatement FIND_MOVED_SCHEDULES = SqlStatement.load(MovedSchedules.class,
			"find-moved-schedules.sql");

	private final SchemaJdbc jdbc;

	private final Map<String, String> queuesByType;

	/** The types for which a subclass of the payload may declare another queue. */
	private final Set<String> openTypes;

	private final Supplier<List<WorkerNode>> liveWorkers;

	private final SetupWarnings warnings;

	private @Nullable List<UUID> workersAtStart;

	private boolean done;

	public MovedSchedules(SchemaJdbc jdbc, Map<String, String> queuesByType, Set<String> openTypes,
			Supplier<List<WorkerNode>> liveWorkers, SetupWarnings warnings) {
		this.jdbc = jdbc;
		this.queuesByType = queuesByType;
		this.openTypes = openTypes;
		this.liveWorkers = liveWorkers;
		this.warnings = warnings;
		this.done = queuesByType.isEmpty();
	}

	public void check() {
		if (this.done) {
			return;
		}
		MapSqlParameterSource values = new MapSqlParameterSource("types", SqlArrays.text(this.queuesByType.keySet()))
			.addValue("queues", SqlArrays.text(this.queuesByType.values()))
			.addValue("open_types", SqlArrays.text(this.openTypes));
		List<Moved> moved = this.jdbc.query(FIND_MOVED_SCHEDULES, values,
				(row, index) -> new Moved(row.getString("type"), row.getString("queue"), row.getString("first_name")));
		this.warnings.retainOnly(SetupWarning.MOVED_QUEUE, moved.stream().map(Moved::subject).toList());
		this.done = moved.isEmpty();
		if (!this.done) {
			// During a rollout, an earlier worker may have another release, for which the
			// stored queue is right. If it has this release, it gives the warning itself.
			List<WorkerNode> earlier = earlierWorkers();
			moved.stream().filter((each) -> earlier.stream().noneMatch(each::runsOn)).forEach(this::report);
		}
	}

	private List<WorkerNode> earlierWorkers() {
		List<WorkerNode> live = this.liveWorkers.get();
		if (this.workersAtStart == null) {
			this.workersAtStart = live.stream().map(WorkerNode::id).toList();
		}
		List<UUID> ids = this.workersAtStart;
		return live.stream().filter((worker) -> ids.contains(worker.id())).toList();
	}

	private void report(Moved moved) {
		this.warnings.reportOnce(SetupWarning.MOVED_QUEUE, moved.subject(),
				"Job type '{}' has the queue '{}', but schedules of it still create their jobs in '{}'. "
						+ "Call RecurringJobs.put for each again, with a queue in its Recurrence if it should stay; "
						+ "the node's log names the first: '{}'",
				moved.type(), this.queuesByType.get(moved.type()), moved.queue(),
				SetupWarnings.logOnly(PrintableText.of(moved.firstName())));
	}

	private record Moved(String type, String queue, String firstName) {

		String subject() {
			return this.type + " in " + this.queue;
		}

		boolean runsOn(WorkerNode worker) {
			return worker.types().contains(this.type) && worker.queues().contains(this.queue);
		}

	}

}
