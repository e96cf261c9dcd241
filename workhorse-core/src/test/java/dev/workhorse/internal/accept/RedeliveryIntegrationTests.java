package dev.workhorse.internal.accept;

import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node adapts to whether the keys that it has not seen are new or held.
 */
class RedeliveryIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@Test
	void looksFirstDuringRedeliveriesAndStopsAfterThem() {
		List<UUID> originals = enqueue(database.queue(), 0, 20);
		StatementCounter counter = database.countStatements();
		Queue otherNode = Workhorse.builder(counter.dataSource()).build().queue();
		enqueue(otherNode, 0, 10);
		counter.reset();
		assertThat(enqueue(otherNode, 10, 20)).isEqualTo(originals.subList(10, 20));
		assertThat(counter.sql()).hasSize(10).allMatch(RedeliveryIntegrationTests::isLookup);

		assertThat(enqueue(otherNode, 20, 30)).doesNotHaveDuplicates().doesNotContainAnyElementsOf(originals);
		counter.reset();
		enqueue(otherNode, 30, 40);
		assertThat(counter.sql()).isNotEmpty().noneMatch(RedeliveryIntegrationTests::isLookup);
	}

	private static boolean isLookup(String sql) {
		return sql.contains("select id as job_id");
	}

	private static List<UUID> enqueue(Queue queue, int from, int to) {
		return IntStream.range(from, to)
			.mapToObj((number) -> queue.enqueue("delivery", number, EnqueueOptions.idempotencyKey("key-" + number)))
			.toList();
	}

}
