package dev.workhorse.internal.link;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.Bounds;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.JobField;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.workflow.LinkKind;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Links and holds jobs in the transaction that accepts or recovers them.
 */
public final class Waiters {

	private static final SqlStatement HOLD_WAITERS = SqlStatement.load(Waiters.class, "hold-waiters.sql");

	private final SchemaJdbc jdbc;

	public Waiters(SchemaJdbc jdbc) {
		this.jdbc = jdbc;
	}

	/**
	 * Link and hold new jobs. The caller must roll back if this throws.
	 */
	public void accept(List<UUID> waiters, Stream<Link> links) {

		List<Link> slice = new ArrayList<>();
		links.forEachOrdered((link) -> {
			slice.add(link);
			if (slice.size() == Bounds.MAX_BATCH) {
				store(List.of(), slice).refuse(slice);
				slice.clear();
			}
		});
		store(waiters, slice).refuse(slice);
	}

	private Objections store(List<UUID> waiters, List<Link> links) {
		MapSqlParameterSource values = ids(waiters).addValue("waiter_ids", SqlArrays.of("uuid", links, Link::waiterId))
			.addValue("places", SqlArrays.of("integer", links, Link::place))
			.addValue("job_ids", SqlArrays.of("uuid", links, Link::jobId))
			.addValue("kinds", SqlArrays.of("text", links, (link) -> link.kind().label()))
			.addValue("owns", SqlArrays.of("boolean", links, Link::own));
		return this.jdbc.queryOne(HOLD_WAITERS, values,
				(row, index) -> new Objections(row.getObject("unknown_id", UUID.class), row.getString("old_node")));
	}

	private static JobField field(LinkKind kind) {
		return switch (kind) {
			case AFTER -> JobField.AFTER;
			case AFTER_END -> JobField.AFTER_END;
			case MEMBER -> JobField.MEMBERS;
		};
	}

	/**
	 * Hold waiters again until their stored links are checked.
	 */
	public void holdAgain(List<UUID> waiters) {
		if (!waiters.isEmpty()) {
			store(waiters, List.of());
		}
	}

	private static MapSqlParameterSource ids(List<UUID> ids) {
		return new MapSqlParameterSource("ids", SqlArrays.uuid(ids));
	}

	private record Objections(@Nullable UUID unknownId, @Nullable String oldNode) {

		void refuse(List<Link> links) {
			if (this.oldNode != null) {
				throw new IllegalStateException(
						"Cannot accept groups or dependent jobs while a node of an older version is live, "
								+ "because it may remove results that are still needed; upgrade or stop "
								+ this.oldNode);
			}
			for (Link link : links) {
				if (link.jobId().equals(this.unknownId)) {
					throw new InvalidRequestException(field(link.kind()).label(), "jobs that are stored",
							link.jobId() + ", which is unknown, uncommitted or removed");
				}
			}
		}

	}

}
