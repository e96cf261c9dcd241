package dev.workhorse.internal.operations.query;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.internal.view.DeadLetter;
import dev.workhorse.internal.view.DeadLetterCount;
import dev.workhorse.internal.view.DeadLetterGroup;
import dev.workhorse.internal.view.ErrorGroup;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.Page;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Dead letters that were replaced or redriven do not hide older open ones.
 */
@Tag(Kind.COST)
class ClosedDeadLettersIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.unusedAndFrozenAt(START);

	ClosedDeadLettersIntegrationTests() {
		super(database);
	}

	@Test
	void everyReaderAndActionFindsTheOpenDeadLetter() {
		UUID open = enqueueAndRun("call");
		addLetters(10_000, "gen_random_uuid()", "null");
		addLetters(1_500, "null", "null");
		database.jdbc().update("""
				insert into workhorse.job_event (job_id, at, kind, details)
				select id, created_at, 'redriven', jsonb_build_object('as', gen_random_uuid())
				from workhorse.job
				where type = 'sync' and newer_id is null""");
		UUID parent = database.jdbc()
			.queryForObject("select id from workhorse.job where newer_id is not null limit 1", UUID.class);
		addLetters(1_500, "null", "'%s'".formatted(parent));
		assertOnlyOpenDeadLetterIs(open);

		cleanUpAfter(Duration.ZERO);
		assertThat(database.jdbc()
			.queryForList("select job_id from workhorse.job_outcome where not taken_over", UUID.class))
			.containsExactly(open);
		assertOnlyOpenDeadLetterIs(open);
		assertThat(this.jobs.retryAll(ALL, "ticket", ADA, false)).isOne();
	}

	private void assertOnlyOpenDeadLetterIs(UUID open) {
		assertThat(this.jobs.deadLetterGroups(ALL)).extracting(DeadLetterGroup::jobs).containsExactly(1L);
		assertThat(this.jobs.deadLettersByError(ALL.ofType("call")).items()).extracting(ErrorGroup::latestJob)
			.containsExactly(open);
		assertThat(this.jobs.statistics(Duration.ZERO).deadLetters())
			.containsExactly(new DeadLetterCount("default", "call", 1));
		assertThat(this.jobs.issues().items()).extracting(Issue::summary).containsExactly("1 × call failed");
		assertThat(this.jobs.areDeadLetterCountsCapped(ALL)).isFalse();
		assertThat(List.of(this.jobs.retryAll(ALL, "ticket", ADA, true), this.jobs.redriveAll(ALL, "ticket", ADA, true),
				this.jobs.dismissAll(ALL, ADA, true)))
			.containsOnly(1L);
		// The list shows closed letters too, so its first page ends among them.
		Page<DeadLetter> first = this.jobs.deadLetters(ALL.ofType("call"), null, 10);
		assertThat(this.jobs.deadLetters(ALL.ofType("call"), first.next(), 10).items()).extracting(DeadLetter::id)
			.containsExactly(open);
	}

	@Test
	void issueCountIsCappedWhenThereAreTooManyDeadLetters() {
		addLetters(10_000, "null", "null");
		assertThat(this.jobs.issues().capped()).isFalse();
		enqueueAndRun("call");
		assertThat(this.jobs.issues().capped()).isTrue();
		assertThat(this.jobs.areDeadLetterCountsCapped(ALL)).isTrue();
	}

	@Test
	void scanStopsAtTenTimesAsManyClosedDeadLettersAndSaysSo() {
		UUID open = enqueueAndRun("call");
		addLetters(1_000, "gen_random_uuid()", "null");
		assertThat(scan(100)).containsExactly(open);
		addLetters(1, "gen_random_uuid()", "null");
		assertThat(scan(100)).containsOnlyNulls().hasSize(1);
		cleanUpAfter(Duration.ZERO);
		assertThat(scan(100)).containsExactly(open);
	}

	private static List<UUID> scan(int max) {
		return database.jdbc()
			.queryForList("select id from workhorse.open_letters(null, null, null, ?)", UUID.class, max);
	}

	private static void addLetters(int count, String newerId, String parentId) {
		database.clock().advance(Duration.ofMinutes(1));
		database.jdbc()
			.update("""
					with letter as (
					  insert into workhorse.job (
					    id, queue, type, payload, priority, options, created_at, newer_id, parent_id, child_name, depth,
					    cancel_with_parent
					  )
					  select gen_random_uuid(), 'default', 'sync', '1', 0, '{}', (select workhorse.clock()), %s, child.*
					  from generate_series(1, ?) as n
					  left join lateral (select cast(%s as uuid) as parent_id, n, 1, false) as child on parent_id is not null
					  returning id, created_at
					)
					insert into workhorse.job_outcome (job_id, state, attempt, finished_at, error)
					select id, 'failed', 1, created_at, '{"type": "Busy"}' from letter"""
				.formatted(newerId, parentId), count);
	}

}
