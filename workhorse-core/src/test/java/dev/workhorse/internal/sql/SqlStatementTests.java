package dev.workhorse.internal.sql;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class SqlStatementTests {

	@Test
	void stringsAreNeitherRewrittenNorReadAsCommentsOrParameters() {
		SqlStatement statement = SqlStatement.load(getClass(), "literals.sql").inSchema("jobs");
		assertThat(statement.text()).isEqualTo(
				"select 'workhorse.signal/', 'a -- b', 'at :noon', 'it''s workhorse.x', e'\\' workhorse.y', jobs.clock(), ?");
		assertThat(statement.parameters()).containsExactly("id");
	}

	@Test
	void fileIsReadOnceAndOnlyWhenItIsUsed() {
		List<String> read = new ArrayList<>();
		SqlStatement statement = SqlStatement.read("one.sql", (path) -> {
			read.add(path);
			return "select :id";
		}).plannedAnew();
		assertThat(read).isEmpty();
		assertThat(statement.text()).isEqualTo("select ?");
		assertThat(statement.parameters()).containsExactly("id");
		assertThat(read).containsExactly("one.sql");
	}

}
