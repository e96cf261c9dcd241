package dev.workhorse.internal.operations.query;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.internal.json.HeapShare;
import dev.workhorse.internal.operations.AbstractStoreTests;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The filters of awaited events share a bound in bytes among the jobs of a call.
 */
class LargeFiltersIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	LargeFiltersIntegrationTests() {
		super(database);
	}

	@Test
	void longValueIsShownForOneJobButNotAmongMany() {
		String text = "x".repeat(HeapShare.MAX_PAGE_BYTES / 1_000 + 2_000);
		handle("match", (payload, job) -> job.awaitEvent("paid",
				EventMatch.of("paid").where("/id", 7).where("/text", text), String.class));
		UUID job = run("match", NOW);
		assertThat(filter(job, List.of(job))).contains(text);
		List<UUID> page = Stream.concat(Stream.of(job), Stream.generate(UUID::randomUUID)).limit(1_000).toList();
		assertThat(filter(job, page)).isEqualTo("{\"/id\": 7, \"/text\": \"(not shown: too long for a list)\"}");
	}

	private String filter(UUID job, List<UUID> page) {
		return this.jobs.holds(page).get(job).get(0).filter();
	}

}
