package dev.workhorse.internal.link;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.EnqueueResult;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class GroupsIntegrationTests extends AbstractLinkTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	GroupsIntegrationTests() {
		super(database);
	}

	@Test
	void emptyGroupAndGroupOfOneHaveACallback() {
		group(NOW);
		runDue();
		group(NOW, request("only", NOW));
		runDue();
		assertThat(this.ran).containsExactly("done[]", "only", "done[only]");
	}

	@Test
	void failedAttemptIsNotAnEnd() {
		this.broken.addAll(List.of("flaky", "dead"));
		UUID group = group(NOW, request("flaky", NOW.maxAttempts(2)), request("dead", NOW)).jobId();
		runDue();
		assertThat(this.workflows.progress(group)).isEqualTo(new GroupCounts(2, 1, 0, 1, 0, 0));
		this.broken.clear();
		runLater();
		assertThat(this.ran).containsExactly("flaky", "done[flaky, FAILED]");
	}

	@Test
	void repeatInAnyOrderWritesNothing() {
		UUID group = group(key("k"), request("a", NOW), request("b", LATER)).jobId();
		runDue();
		database.transaction().executeWithoutResult((status) -> {
			assertThat(group(key("k"), request("b", LATER), request("a", NOW)))
				.isEqualTo(new EnqueueResult(group, EnqueueOutcome.REPLAYED));
			assertThat(database.jdbc().queryForObject("select pg_current_xact_id_if_assigned()", String.class))
				.isNull();
		});
		runLater();
		assertThat(this.ran).containsExactly("a", "b", "done[a, b]");
	}

	@Test
	void membersDifferByTypePayloadKeyAndNumberButNotByTheOrderOfASet() {
		EnqueueRequest member = request(new LinkedHashSet<>(List.of(1, 2)), NOW);
		group(key("k"), member);
		assertThat(group(key("k"), request(new LinkedHashSet<>(List.of(2, 1)), NOW)).isAccepted()).isFalse();
		EnqueueRequest[][] others = { {}, { member, member }, { request(List.of(2, 1), NOW) },
				{ request(member.payload(), key("m")) }, { new EnqueueRequest("join", member.payload()) } };
		for (EnqueueRequest[] members : others) {
			assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
				.isThrownBy(() -> group(key("k"), members))
				.satisfies((ex) -> assertThat(ex.fields()).containsExactly("members"));
		}
		assertThat(database.count("job")).isEqualTo(2);
	}

	@Test
	void storedDigestOfTheMembersKeepsItsForm() {
		UUID group = group(key("k"), request(Map.of("b", 1.50, "a", Set.of("y", "x")), NOW)).jobId();
		assertThat(database.jdbc()
			.queryForObject("select options ->> 'members' from workhorse.job where id = ?", String.class, group))
			.isEqualTo("3523c8088a35855137f44018960e88f882dc9c9f06b724a0f8275da905f09c1e");
	}

	@Test
	void sharedMemberRunsOnceAndOnlyItsOwnGroupCancelsIt() {
		EnqueueRequest shared = request("shared", key("shared"));
		group(NOW, shared, shared);
		UUID second = group(NOW, shared, request("own", NOW)).jobId();
		assertThat(this.workflows.prepareCancelMembers(second).total()).isOne();
		assertThat(this.workflows.cancelMembers(second, AUDIT)).isOne();
		runDue();
		assertThat(this.ran).containsExactly("shared", "done[shared]", "done[shared, CANCELLED]");
	}

	@Test
	void conflictOfAMemberRefusesTheWholeGroup() {
		database.transaction().executeWithoutResult((status) -> {
			enqueue("original", key("m"));
			assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
				.isThrownBy(() -> group(key("k"), request("a", NOW), request("changed", key("m"))))
				.satisfies((ex) -> assertThat(ex.index()).isOne());
		});
		assertThat(database.count("job")).isOne();
	}

	@Test
	void cancelledCallbackKeepsItsKeyAndItsMembers() {
		this.jobs.cancel(group(key("k"), request("member", NOW)).jobId(), AUDIT);
		assertThat(group(key("k"), request("member", NOW)).isAccepted()).isFalse();
		runDue();
		assertThat(this.ran).containsExactly("member");
	}

	@Test
	void callbackHasItsOwnPriorityAndMembersCanWaitForAGroup() {
		UUID first = group(NOW.priority(9), request("a", NOW)).jobId();
		group(NOW, request("b", NOW.priority(9).after(first)), request("c", NOW));
		runDue();
		assertThat(this.ran).containsExactly("a", "done[a]", "b", "c", "done[b, c]");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void invalidGroupsNameTheField() {
		EnqueueOptions debounced = EnqueueOptions.debounce(Debounce.reset("k", Duration.ofMinutes(1)));
		Map<String, Runnable> calls = Map.of("'members[1].options'",
				() -> group(NOW, request("a", NOW), request("b", debounced)), "'callback.options'",
				() -> group(debounced), "without after", () -> group(NOW.after(UUID.randomUUID())), "'callback.key'",
				() -> group(key("k"), request("a", key("k"))), "'members[0].type'",
				() -> group(NOW, new EnqueueRequest(" ", "a")), "at most 100,000",
				() -> this.workflows.enqueueGroup(request("done", NOW),
						Collections.nCopies(100_001, request("a", NOW))),
				"67,108,864 bytes", () -> this.workflows.enqueueGroup(request("done", NOW),
						Collections.nCopies(700, request("x".repeat(100_000), NOW))));
		calls.forEach((message, call) -> assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(call::run)
			.withMessageContaining(message));
		assertThat(database.count("job")).isZero();
	}

	@Test
	void groupCommitsWithATransactionalHandler() {
		Workhorse splitter = builder().manual().handler(HandlerDefinition.of("split", String.class, (payload, job) -> {
			group(NOW, request("member", NOW));
			return work(payload);
		}).inTransaction()).build();
		splitter.start();
		this.broken.add("rolled back");
		splitter.run(this.queue.enqueue("split", "rolled back"));
		splitter.run(this.queue.enqueue("split", "committed"));
		splitter.stop(Duration.ZERO);
		runDue();
		assertThat(this.ran).containsExactly("committed", "member", "done[member]");
	}

}
