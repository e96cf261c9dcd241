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

	private static final List<ReleasedCalls> CALLS_F = List.of(new ReleasedCalls("1.0.0", 7, Set.of("f(pair)")),
			new ReleasedCalls("1.1.0", 8, Set.of("f(pair)")), new ReleasedCalls("1.2.0", 9, Set.of("g()")));

	private static final String OVERLOAD = "f(a int, b text[]) returns int language sql as $$ select 1 $$";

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
		assertThat(upgrade(CALLS_F, RELEASED.replace("select", "\n  -- it's a comment\n  select\n"))).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "sql as $$ select 'a  b'", "sql as $$ select 'a b--c'", "sql stable as $$ select 'a b'",
			"sql set jit = off as $$ select 'a b'" })
	void otherBodyOrAttributeReplacesTheFunction(String change) {
		assertThat(upgrade(CALLS_F, RELEASED.replace("sql as $$ select 'a b'", change))).singleElement()
			.asString()
			.startsWith("create or replace function ${schema}.f(");
	}

	@ParameterizedTest
	@ValueSource(strings = { "f(a ${schema}.pair) returns name", "f(b ${schema}.pair) returns text",
			"f(a int) returns text", "g(a ${schema}.pair) returns text" })
	void otherSignatureDropsTheFunctionUnlessOldNodesCallIt(String signature) {
		String changed = signature + RELEASED.substring(RELEASED.indexOf(" language"));
		assertThatIllegalStateException().isThrownBy(() -> upgrade(CALLS_F, changed))
			.withMessageContainingAll("Nodes of 1.1.0 call f(pair)", "for-version-8");
		assertThat(upgrade(List.of(), changed)).hasSize(2)
			.first()
			.isEqualTo("drop function ${schema}.f(${schema}.pair);\n");
	}

	@Test
	void overloadLeavesTheReleasedFunctionAlone() {
		assertThat(upgrade(CALLS_F, RELEASED, "f() returns int language sql as $$ select 1 $$")).hasSize(1);
	}

	@Test
	void overloadThatNoNodeCallsIsDroppedAlthoughTheyCallItsName() {
		run(file(OVERLOAD).sql());
		assertThat(upgrade(CALLS_F, RELEASED)).containsExactly("drop function ${schema}.f(integer, text[]);\n");
	}

	@Test
	void overloadThatNodesCallIsNotDroppedAlthoughItsNameStays() {
		run(file(OVERLOAD).sql());
		assertThatIllegalStateException().isThrownBy(() -> upgrade(CALLS_F, OVERLOAD))
			.withMessageContaining("call f(pair)");
	}

	@Test
	void functionThatAnotherCallsIsDroppedOnlyIfItHasASuccessor() {
		String caller = "g() returns text language plpgsql as $$ begin return ${schema}.f(1, null); end $$";
		assertThatIllegalStateException().isThrownBy(() -> upgrade(List.of(), caller))
			.withMessage("Restore the function f, or remove its calls from topic/g.sql.");
		assertThat(upgrade(List.of(), caller, OVERLOAD)).contains("drop function ${schema}.f(${schema}.pair);\n");
	}

	@Test
	void sqlFunctionComesAfterThoseThatItCalls() {
		assertThat(upgrade(List.of(), RELEASED, "a() returns int language sql as $$ select ${schema}.b() $$",
				"b() returns int language sql as $$ select ${schema}.c() $$",
				"c() returns int language plpgsql as $$ begin return ${schema}.a(); end $$"))
			.extracting((sql) -> sql.charAt(sql.indexOf('(') - 1))
			.containsExactly('c', 'b', 'a');
	}

	@Test
	void functionThatRunsAsItsOwnerIsWithheldFromPublicOnlyWhenItIsNew() {
		String function = "g(a text) returns int language sql security definer as $$ select 1 $$";
		String mayCall = "select has_function_privilege('public', '" + FunctionUpgrade.SCHEMA + ".g(text)', 'execute')";
		upgrade(List.of(), RELEASED, function);
		assertThat(jdbc.queryForObject(mayCall, Boolean.class)).isFalse();
		run("grant execute on function ${schema}.g to public");
		assertThat(upgrade(List.of(), RELEASED, function.replace("1", "2"))).hasSize(1);
		assertThat(jdbc.queryForObject(mayCall, Boolean.class)).isTrue();
	}

	@Test
	void invalidFileIsNamed() {
		assertThatIllegalStateException()
			.isThrownBy(() -> upgrade(List.of(), "g(a no_type) returns int language sql as $$ select 1 $$"))
			.withMessageContainingAll("topic/g.sql", "no_type");
	}

	/**
	 * Generate and apply an upgrade, and check that it leads to the given functions.
	 */
	private static List<String> upgrade(List<ReleasedCalls> supported, String... functions) {
		List<FunctionFile> files = Stream.of(functions).map(FunctionUpgradeIntegrationTests::file).toList();
		List<String> statements = new FunctionUpgrade(jdbc, files).statements(supported);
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
