package dev.workhorse.internal.schema;

import java.nio.file.Path;

import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The application decides the version of Liquibase. The build copies the oldest that
 * Workhorse supports; {@code -Dworkhorse.liquibase.jar} names another.
 */
@Tag(Kind.COMPATIBILITY)
class OldLiquibaseIntegrationTests {

	private static final Path JAR = Path
		.of(System.getProperty("workhorse.liquibase.jar", "target/oldest-liquibase/liquibase-core.jar"));

	@Test
	void createsAndUpgradesTwoSchemasOfOneDatabase() {
		assertThat(JAR).exists();
		try (TestDatabase database = TestDatabase.create("empty", (dataSource) -> {
		});
				ChildJvm node = ChildJvm.of(UpgradingJvm.class)
					.without("liquibase-core")
					.classPath(JAR)
					.args(database.jdbcUrl())
					.start()) {
			assertThat(node.exitCode()).as(() -> String.join("\n", node.lines())).isZero();
			JdbcTemplate jdbc = new JdbcTemplate(database.dataSource());
			for (String schema : UpgradingJvm.SCHEMAS) {
				assertThat(JobSchema.version(jdbc, schema, false)).isEqualTo(JobSchema.VERSION + 1);
				assertThat(JobSchema.isTrue(jdbc, "select to_regclass(?) is not null", schema + ".job_region_idx"))
					.isTrue();
			}
		}
	}

}
