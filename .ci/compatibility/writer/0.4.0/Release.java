package dev.workhorse.released;

import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The calls of {@link FillDatabase} that are particular to this release.
 */
final class Release {

	private Release() {
	}

	static WorkhorseBuilder configure(WorkhorseBuilder builder) {
		return Version3Handlers.addTo(Version2Calls.configure(builder), "release");
	}

	static void work(Workhorse node) {
		Version2Calls.work(node);
		Version3Requests.started().sendTo(node);
	}

	static Map<String, UUID> accept(Workhorse node, Function<String, UUID> jobs, JdbcTemplate jdbc) {
		Map<String, UUID> answers = Version2Calls.accept(node, jobs);
		answers.putAll(Version3Calls.accept(node));
		return answers;
	}

}
