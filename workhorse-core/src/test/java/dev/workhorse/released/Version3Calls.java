package dev.workhorse.released;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.runtime.Workhorse;

/**
 * The calls for the features of schema version 3. The writer of a dump compiles this
 * class against its release.
 */
final class Version3Calls {

	private static final Audit AUDIT = new Audit("operator", "test");

	private Version3Calls() {
	}

	static Map<String, UUID> accept(Workhorse node) {
		Map<String, UUID> answers = Version3Requests.started().sendTo(node);
		answers.putAll(Version3Requests.accepted().sendTo(node));
		node.jobs().erase(JobSearch.all().among(List.of(answers.get("erased"))), AUDIT);
		node.jobs().pause("maintained", Instant.now().plus(StoredRequests.HOUR), AUDIT);
		return answers;
	}

}
