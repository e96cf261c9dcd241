package dev.workhorse.internal.operations.control;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.internal.removal.JobRemoval;
import dev.workhorse.internal.sql.AuditValues;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.CancelOutcome;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Cancels the members that a group created, in short transactions unless the caller has
 * one.
 */
public final class MemberCancellation {

	private static final SqlStatement LIST_OWN_MEMBERS = SqlStatement.load(MemberCancellation.class,
			"list-own-members.sql");

	private static final int SLICE = 100;

	private final CallerTransaction transaction;

	private final WakeUps wakeUps;

	public MemberCancellation(CallerTransaction transaction, WakeUps wakeUps) {
		this.transaction = transaction;
		this.wakeUps = wakeUps;
	}

	public long cancel(UUID groupId, Audit audit) {
		String details = AuditValues.json(audit).put("interrupt", false).toString();
		long cancelled = 0;
		List<Member> slice = membersBefore(groupId, Integer.MAX_VALUE);
		while (!slice.isEmpty()) {
			cancelled += cancel(slice, details);
			slice = membersBefore(groupId, slice.get(slice.size() - 1).position());
		}
		return cancelled;
	}

	private long cancel(List<Member> slice, String details) {
		Map<CancelOutcome, List<UUID>> outcomes = this.transaction.write("cancel the members of a group", (session) -> {
			session.begin();
			JobRemoval removal = new JobRemoval(session.jdbc(), details);
			Map<CancelOutcome, List<UUID>> byOutcome = new EnumMap<>(CancelOutcome.class);
			for (UUID jobId : slice.stream().map(Member::jobId).sorted().toList()) {
				byOutcome.computeIfAbsent(removal.cancel(jobId), (outcome) -> new ArrayList<>()).add(jobId);
			}
			return byOutcome;
		});
		List<UUID> running = outcomes.getOrDefault(CancelOutcome.REQUESTED, List.of());
		this.transaction.afterCommit(() -> announce(running));
		return (long) running.size() + outcomes.getOrDefault(CancelOutcome.CANCELLED, List.of()).size();
	}

	private List<Member> membersBefore(UUID groupId, int position) {
		return this.transaction.query(LIST_OWN_MEMBERS,
				new MapSqlParameterSource("id", groupId).addValue("before", position).addValue("max_rows", SLICE),
				(row, index) -> new Member(row.getInt("place"), row.getObject("job_id", UUID.class)));
	}

	private void announce(List<UUID> running) {
		running.forEach((jobId) -> this.wakeUps.tell((listener) -> listener.onCancelRequested(jobId, false)));
		if (!running.isEmpty()) {
			this.wakeUps.tell(WakeUps.Listener::onRecall);
		}
		this.wakeUps.tell(WakeUps.Listener::onLinks);
	}

	private record Member(int position, UUID jobId) {
	}

}
