package dev.workhorse.internal.schema;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link FunctionUpgrade}.
 */
@Tag(Kind.SCHEMA)
class FunctionUpgradeIntegrationTests {

	private static final String RELEASED = "f(a ${schema}.pair) returns text language sql as $$ select 'a b' $$";

	@AutoClose
	private static final TestDatabase database = TestDatabase.create("empty", (dataSource) -> {
	});

	private static final JdbcTemplate jdbc = new JdbcTemplate(
			database.newDataSource((config) -> config.setMaximumPoolSize(1)));

	@BeforeEach
	void createTheRelease() {
		run("create schema ${schema}; create type ${schema}.pair as (x int, y int)");
		run(file(RELEASED).sql());
	}

	@AfterEach
	void dropSchemas() {
		run("drop schema if exists source, ${schema} cascade");
	}

	@Test
	void commentsAndLayoutAreNoDifference() {
		assertThat(upgrade(Set.of("f"), RELEASED.replace("select", "\n  -- it's a comment\n  select\n"))).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "sql as $$ select 'a  b'", "sql as $$ select 'a b--c'", "sql stable as $$ select 'a b'",
			"sql set jit = off as $$ select 'a b'" })
	void otherBodyOrAttributeReplacesTheFunction(String change) {
		assertThat(upgrade(Set.of("f"), RELEASED.replace("sql as $$ select 'a b'", change))).singleElement()
			.asString()
			.startsWith("create or replace function ${schema}.f(");
	}

	@ParameterizedTest
	@ValueSource(strings = { "f(a ${schema}.pair) returns name", "f(b ${schema}.pair) returns text",
			"f(a int) returns text", "g(a ${schema}.pair) returns text" })
	void otherSignatureDropsTheFunctionUnlessOldNodesCallIt(String signature) {
		String changed = signature + RELEASED.substring(RELEASED.indexOf(" language"));
		assertThatIllegalStateException().isThrownBy(() -> upgrade(Set.of("f"), changed))
			.withMessageContainingAll("Old nodes call f(", "removed-in-" + (JobSchema.VERSION + 1));
		run("drop schema source cascade");
		assertThat(upgrade(Set.of(), changed)).hasSize(2)
			.first()
			.isEqualTo("drop function ${schema}.f(${schema}.pair);\n");
	}

	@Test
	void overloadLeavesTheReleasedFunctionAlone() {
		assertThat(upgrade(Set.of("f"), RELEASED, "f() returns int language sql as $$ select 1 $$")).hasSize(1);
	}

	@Test
	void sqlFunctionComesAfterThoseThatItCalls() {
		assertThat(upgrade(Set.of(), RELEASED, "a() returns int language sql as $$ select ${schema}.b() $$",
				"b() returns int language sql as $$ select ${schema}.c() $$",
				"c() returns int language plpgsql as $$ begin return ${schema}.a(); end $$"))
			.extracting((sql) -> sql.charAt(sql.indexOf('(') - 1))
			.containsExactly('c', 'b', 'a');
	}

	@Test
	void invalidFileIsNamed() {
		assertThatIllegalStateException()
			.isThrownBy(() -> upgrade(Set.of(), "g(a no_type) returns int language sql as $$ select 1 $$"))
			.withMessageContainingAll("topic/g.sql", "no_type");
	}

	/**
	 * Generate and apply an upgrade, and check that it leads to the given functions.
	 */
	private static List<String> upgrade(Set<String> calledByOldNodes, String... functions) {
		List<FunctionFile> files = Stream.of(functions).map(FunctionUpgradeIntegrationTests::file).toList();
		List<String> statements = new FunctionUpgrade(jdbc, files).statements(calledByOldNodes);
		statements.forEach(FunctionUpgradeIntegrationTests::run);
		assertThat(StoredFunction.in(jdbc, FunctionUpgrade.SCHEMA)).isEqualTo(StoredFunction.in(jdbc, "source"));
		return statements;
	}

	private static FunctionFile file(String function) {
		return new FunctionFile("topic/" + function.charAt(0) + ".sql",
				"create function ${schema}." + function + ";\n");
	}

	private static void run(String sql) {
		jdbc.execute(sql.replace("${schema}", FunctionUpgrade.SCHEMA));
	}

}
