package dev.workhorse.docs.examples;

import java.util.List;
import java.util.UUID;

import dev.workhorse.operations.JobState;
import dev.workhorse.test.CrashTest;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the examples of {@code docs/learning/workflows.md}.
 */
class DependencyExamplesIntegrationTests extends LearningExamples {

	@CrashTest
	void dependentWaitsAndThenReadsTheResult(@Autowired InvoiceDocuments invoices) {
		UUID mail = invoices.issue(4711);
		assertThat(invoices.issue(4711)).isEqualTo(mail);
		assertThat(find(mail).state()).isEqualTo(JobState.WAITING);
		this.jobs.runDue();
		assertThat(this.outside.calls()).containsExactly("Your invoice: 4711.pdf");
	}

	@Test
	void callbackRunsOnceAlthoughAMemberFailed(@Autowired RowImports imports) {
		List<String> rows = List.of("tea", "", "coffee");
		UUID group = imports.importFile("prices.csv", rows);
		assertThat(imports.importFile("prices.csv", rows)).isEqualTo(group);
		assertThat(this.jobs.ignoringFailures().runDue()).isEqualTo(4);
		assertThat(find(group).result()).contains("prices.csv: 2 of 3 rows");
	}

}
