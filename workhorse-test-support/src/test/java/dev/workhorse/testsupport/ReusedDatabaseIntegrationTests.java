package dev.workhorse.testsupport;

import java.sql.Connection;
import java.sql.SQLException;

import javax.sql.DataSource;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link TestDatabase#borrow}.
 */
class ReusedDatabaseIntegrationTests {

	@Test
	void nextClassGetsTheSameDatabaseWithTheRowsOfTheTemplate() {
		String name = use("update note set text = 'changed'; insert into note values ('added'); create table own ()");
		try (TestDatabase next = borrow()) {
			assertThat(next.name()).isEqualTo(name);
			assertThat(jdbc(next).queryForList("select text from note", String.class)).containsExactly("first");
			assertThat(jdbc(next).queryForObject("select to_regclass('own')::text", String.class)).isNull();
		}
	}

	@Test
	void largeTablesLeaveNoDeadRows() {
		String name = use("insert into note select repeat('x', 1000) from generate_series(1, 5000)");
		try (TestDatabase next = borrow()) {
			assertThat(next.name()).isEqualTo(name);
			assertThat(jdbc(next).queryForList("select text from note", String.class)).containsExactly("first");
			assertThat(jdbc(next).queryForObject("select pg_relation_size('note')", Long.class)).isEqualTo(8192);
		}
	}

	@Test
	void sessionsLoseTheirSettingsAndLocks() {
		String name = use("set lock_timeout = '7s'; select pg_advisory_lock(1)");
		try (TestDatabase next = borrow()) {
			assertThat(next.name()).isEqualTo(name);
			assertThat(jdbc(next).queryForObject("show lock_timeout", String.class)).isEqualTo("0");
			assertThat(jdbc(next).queryForList("""
					select from pg_locks join pg_database on database = oid
					where locktype = 'advisory' and datname = current_database()
					""")).isEmpty();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "alter table note add other int", "create index on note (text)", "create schema other",
			"create or replace function answer() returns int return 43", "grant select on note to public",
			"alter table note set (autovacuum_enabled = false)", "alter table note add check (text <> '')",
			"do $$ begin execute format('alter database %I set jit = off', current_database()); end $$" })
	void databaseThatHasChangedOtherwiseIsGivenUp(String change) {
		assertThat(use(change)).isNotEqualTo(use("select"));
	}

	@Test
	void earlierClassKeepsNoAccess() throws SQLException {
		TestDatabase first = borrow();
		DataSource pool = first.dataSource();
		try (Connection own = first.newConnection()) {
			first.close();
			assertThat(own.isValid(0)).isFalse();
		}
		assertThatExceptionOfType(SQLException.class).isThrownBy(pool::getConnection).withMessageContaining("closed");
		assertThat(use("select")).isEqualTo(first.name());
	}

	@Test
	void databaseWithAConnectionInUseIsGivenUp() throws SQLException {
		TestDatabase first = borrow();
		Connection leaked = first.dataSource().getConnection();
		first.close();
		assertThat(leaked.isValid(0)).isFalse();
		assertThat(use("select")).isNotEqualTo(first.name());
	}

	private static String use(String sql) {
		try (TestDatabase database = borrow()) {
			jdbc(database).execute(sql);
			return database.name();
		}
	}

	private static TestDatabase borrow() {
		return TestDatabase.borrow("reused", (dataSource) -> new JdbcTemplate(dataSource).execute("""
				create table note (text text);
				insert into note values ('first');
				create function answer() returns int return 42
				"""));
	}

	private static JdbcTemplate jdbc(TestDatabase database) {
		return new JdbcTemplate(database.dataSource());
	}

}
