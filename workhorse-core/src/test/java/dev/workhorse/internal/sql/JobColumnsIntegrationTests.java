package dev.workhorse.internal.sql;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.workhorse.CoreDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Every statement that makes a job, or gives one another request, knows all columns of a
 * request.
 */
class JobColumnsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	/** The columns that say which job it is, not what it does. */
	private static final Set<String> IDENTITY = Set.of("id", "created_at", "key_hash", "key_mode", "key_scope",
			"key_preview", "key_length", "key_fingerprint", "key_window_ms", "key_expires_at", "key_exclusive",
			"secret_tag", "replacements", "replaced_at", "redrive_of", "redrive_request", "newer_id", "retry_fence",
			"due_at", "place_id", "parent_id", "child_name", "cancel_with_parent", "abandoned", "depth", "event",
			"occurrence");

	/** The columns that a statement leaves out, and why. */
	private static final Map<String, Map<String, String>> LEFT_OUT = Map.of("redrive-job.sql",
			Map.of("run_at", "a dead letter runs again at once"), "dispatch-events.sql",
			Map.of("run_at", "a job of an event runs at once", "concurrency_key", "a subscription has none", "tags",
					"a subscription has none"));

	private static final Pattern INSERT = Pattern.compile("insert into workhorse\\.job \\(([^)]*)\\)");

	private static final Pattern REPLACE = Pattern.compile("update workhorse\\.job\\n *set queue = (.*?)\\n *from ",
			Pattern.DOTALL);

	private static final Pattern ASSIGNED = Pattern.compile("(?m)^ {4,6}(\\w+) = ");

	@Test
	void everyStatementThatMakesAJobNamesAllColumnsOfARequest() {
		Set<String> columns = columnsOfARequest();
		assertThat(columns).contains("payload", "options");
		List<SqlFile> inserting = SqlFile.all()
			.stream()
			.filter((file) -> INSERT.matcher(file.statement().toString()).find())
			.toList();
		assertThat(inserting).hasSizeGreaterThan(4);
		for (SqlFile file : inserting) {
			String name = file.path().getFileName().toString();
			Matcher insert = INSERT.matcher(file.statement().toString());
			while (insert.find()) {
				Set<String> named = new TreeSet<>(Arrays.asList(insert.group(1).strip().split(",\\s+")));
				named.addAll(LEFT_OUT.getOrDefault(name, Map.of()).keySet());
				assertThat(named).as(name).containsAll(columns);
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "decide-held.sql", "replace-waiting.sql" })
	void requestThatReplacesAnotherReplacesAllColumns(String name) {
		String statement = SqlFile.all()
			.stream()
			.filter((file) -> file.path().endsWith(name))
			.findFirst()
			.orElseThrow()
			.statement()
			.toString();
		Matcher replace = REPLACE.matcher(statement);
		assertThat(replace.find()).isTrue();
		Set<String> assigned = new TreeSet<>(Set.of("queue"));
		ASSIGNED.matcher(replace.group(1)).results().forEach((match) -> assigned.add(match.group(1)));
		assertThat(assigned).containsAll(columnsOfARequest());
	}

	private static Set<String> columnsOfARequest() {
		Set<String> columns = new TreeSet<>(database.jdbc()
			.queryForList("select column_name from information_schema.columns "
					+ "where table_schema = 'workhorse' and table_name = 'job'", String.class));
		columns.removeAll(IDENTITY);
		return columns;
	}

}
