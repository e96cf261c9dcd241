package dev.workhorse.docs;

import dev.workhorse.CoreDatabase;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the SQL that the manual gives for a rollback to 0.7.0.
 */
@Tag(Kind.DOCS)
class RollbackDocsIntegrationTests extends AbstractStoreTests {

	private static final String PRIORITIES = "select priority from workhorse.job_run order by job_id";

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	RollbackDocsIntegrationTests() {
		super(database);
	}

	@Test
	void sqlLeavesNoPauseAndGivesParkedJobsTheirPriorityBack() {
		this.jobs.partPauses().pause(QueuePart.ofType("default", "work"), ADA);
		enqueue("work", NOW.priority(5));
		enqueue("work", NOW.concurrencyKey("acme"));
		runDue();
		assertThat(database.jdbc().queryForList(PRIORITIES, Integer.class)).hasSize(2)
			.allMatch((priority) -> priority < -100);

		String section = Docs.page("../CHANGELOG.md").split("#### Roll back to 0.7.0\n", 2)[1];
		database.jdbc().execute(section.split("```sql\n", 2)[1].split("```", 2)[0]);

		assertThat(database.jdbc().queryForList(PRIORITIES, Integer.class)).containsExactlyInAnyOrder(5, 0);
		assertThat(database.count("part_pause")).isZero();
	}

}
