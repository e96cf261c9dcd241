package dev.workhorse.docs;

import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.EnqueueResult;
import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.StoredState;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Kind.DOCS)
class WhileUnfinishedDocsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final Queue queue = database.queue();

	@Test
	void clicksShareTheExportUntilItHasEnded() {
		UUID first = click(7).jobId();
		assertThat(click(7)).isEqualTo(new EnqueueResult(first, EnqueueOutcome.REPLAYED));
		StoredState.SUCCEEDED.bringAbout(database.jdbc(), first);
		assertThat(click(7).outcome()).isEqualTo(EnqueueOutcome.ACCEPTED);
	}

	@Test
	void payloadChoosesTheLifetime() {
		UUID first = this.queue.enqueue(new Export(8));
		assertThat(this.queue.enqueue(new Export(8))).isEqualTo(first);
		StoredState.FAILED.bringAbout(database.jdbc(), first);
		assertThat(this.queue.enqueue(new Export(8))).isNotEqualTo(first);
	}

	private EnqueueResult click(long customer) {
		// tag::export[]
		EnqueueOptions shared = EnqueueOptions.whileUnfinished("export:" + customer);
		return this.queue.enqueueWithResult("export", customer, shared);
		// end::export[]
	}

	// tag::type[]
	@JobType(value = "export", keyWhileUnfinished = true)
	record Export(@JobKey long customer) {
	}
	// end::type[]

}
