package dev.workhorse.internal.operations.start;

import java.sql.Types;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import dev.workhorse.internal.operations.recovery.Dismissals;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.transaction.Session;
import dev.workhorse.operations.Audit;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Reads the jobs that operators copy, and dismisses the dead letters whose work a copy
 * does again.
 */
final class Originals {

	private static final SqlStatement FIND_ORIGINAL = SqlStatement.load(Originals.class, "find-original.sql");

	private static final SqlStatement FIND_FAILED_FAMILY = SqlStatement.load(Originals.class, "find-failed-family.sql");

	private static final SqlStatement COMPLETE_COPY = SqlStatement.load(Originals.class, "complete-copy.sql");

	private static final SqlStatement LINK_COPY = SqlStatement.load(Originals.class, "link-copy.sql");

	private final CallerTransaction transaction;

	private final Dismissals dismissals;

	Originals(CallerTransaction transaction) {
		this.transaction = transaction;
		this.dismissals = new Dismissals(transaction);
	}

	/**
	 * Read a job, unless it was erased or removed.
	 */
	Optional<Original> find(UUID id) {
		return this.transaction.query(FIND_ORIGINAL, new MapSqlParameterSource("id", id), Original::read)
			.stream()
			.findFirst();
	}

	/**
	 * Lock a job, and the dead letters whose work its copy does again.
	 * @return the job and, if it has failed, its failed descendants
	 */
	List<UUID> lock(Session session, UUID id) {
		return this.dismissals.lock(session, id, () -> findFailedFamily(id));
	}

	private List<UUID> findFailedFamily(UUID id) {
		MapSqlParameterSource values = new MapSqlParameterSource("id", id);
		return this.transaction.queryMany(FIND_FAILED_FAMILY, values, (row, index) -> row.getObject("id", UUID.class));
	}

	/**
	 * Give a new copy the values of its original that an enqueue request cannot set.
	 * @param formerKeyOwner the job whose key was released for the copy
	 */
	void passOn(Session session, StartRequest request, Original original, UUID copy, @Nullable UUID formerKeyOwner) {
		session.jdbc()
			.update(COMPLETE_COPY,
					new MapSqlParameterSource("copy", copy).addValue("original", original.id())
						.addValue("original_key", original.keyHash(), Types.BINARY)
						.addValue("keep_options", request.options().keepsOptions())
						.addValue("former_owner", formerKeyOwner, Types.OTHER));
	}

	/**
	 * Name the copy in the timelines of locked dead letters, and dismiss them. The
	 * dismissal comes last, because scripts read its actor from the last entry.
	 */
	void dismiss(Session session, List<UUID> deadLetters, UUID copy, Audit audit) {
		session.jdbc()
			.update(LINK_COPY, new MapSqlParameterSource("ids", SqlArrays.uuid(deadLetters)).addValue("copy", copy));
		this.transaction.writeMany("copy a job", (joined) -> this.dismissals.dismissSlice(joined, deadLetters, audit));
	}

}
