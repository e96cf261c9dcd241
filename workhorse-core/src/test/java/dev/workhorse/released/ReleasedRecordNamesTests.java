package dev.workhorse.released;

import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * These internal records are returned to applications as the API's interfaces. A record's
 * {@code toString()} begins with its simple name, so a rename changes what applications
 * print. You may move a record, but keep its simple name.
 */
@Tag(Kind.COMPATIBILITY)
class ReleasedRecordNamesTests {

	@ParameterizedTest
	@ValueSource(strings = { "link.GroupCounts", "operations.bulk.ErasureCount", "operations.bulk.ErasureCount$Key",
			"operations.bulk.PreparedAction", "operations.control.LingeringHandlerControl$Found",
			"operations.control.QueueOverrides$StoredChange", "operations.control.QueueOverrides$Tuning",
			"operations.query.BlockedReasons$Hold", "operations.query.Diagnoses$Child",
			"operations.query.Diagnoses$Diagnosis", "operations.query.Diagnoses$Log",
			"operations.query.ErrorGroups$Group", "operations.query.JobHistory$Failure",
			"operations.query.JobQueries$FoundJob", "operations.query.JobQueries$ListedJob",
			"operations.query.OpenWorkflows$Summary", "operations.query.SentSignals$StoredSignal",
			"operations.query.SignalWaits$StoredWait", "operations.query.StoredPause",
			"operations.query.VacuumBlockers$Found", "operations.query.WorkflowGraphs$Edge",
			"operations.query.WorkflowGraphs$Graph", "operations.query.WorkflowGraphs$Node",
			"operations.query.WorkflowGraphs$Part", "operations.query.WorkflowJobs$Described",
			"operations.recovery.Retries$Retried", "operations.spans.Span", "search.FoundHit", "search.FoundStep",
			"search.PostgresCatalog$Suggested", "search.StateCounts", "search.StateCounts$Sum" })
	void recordThatApplicationsReceiveKeepsItsName(String name) throws ClassNotFoundException {
		assertThat(Class.forName("dev.workhorse.internal." + name, false, getClass().getClassLoader())).isRecord();
	}

}
