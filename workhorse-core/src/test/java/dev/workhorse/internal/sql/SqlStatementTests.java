package dev.workhorse.internal.sql;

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

}
