package dev.workhorse.docs;

import java.time.YearMonth;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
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

	private static final YearMonth MAY = YearMonth.of(2030, 5);

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final Queue queue = database.queue();

	@Test
	void payloadChoosesTheLifetime() {
		UUID first = this.queue.enqueue(new Export(8, MAY));
		assertThat(this.queue.enqueue(new Export(8, MAY))).isEqualTo(first);
		StoredState.FAILED.bringAbout(database.jdbc(), first);
		assertThat(this.queue.enqueue(new Export(8, MAY))).isNotEqualTo(first);
	}

	// tag::type[]
	@JobType(value = "month.export", keyWhileUnfinished = true)
	record Export(@JobKey long customer, @JobKey YearMonth month) {
	}
	// end::type[]

}
