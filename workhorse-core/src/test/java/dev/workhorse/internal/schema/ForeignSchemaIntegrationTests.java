package dev.workhorse.internal.schema;

import javax.sql.DataSource;

import dev.workhorse.runtime.SchemaMode;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A schema of that name may have been there before.
 */
@Tag(Kind.SCHEMA)
class ForeignSchemaIntegrationTests {

	private final TestDatabase database = TestDatabase.create("foreign", (dataSource) -> {
	});

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database.dataSource());

	@AfterEach
	void close() {
		this.database.close();
	}

	@ParameterizedTest
	@EnumSource(value = SchemaMode.class, names = { "MIGRATE", "VALIDATE" })
	void schemaOfAnotherApplicationIsRefusedAndLeftAlone(SchemaMode mode) {
		this.jdbc.execute("create schema workhorse");
		this.jdbc.execute("create table workhorse.horse (name text)");
		this.jdbc.execute("create table workhorse.job (horse text)");
		assertThatExceptionOfType(SchemaException.class).isThrownBy(() -> prepare("workhorse", mode))
			.withMessageContaining("'workhorse' belongs to another application")
			.withMessageContaining("'horse'")
			.withMessageContaining("set workhorse.schema.name");
		assertThat(objects("workhorse")).isEqualTo(2);
		prepare("workhorse_jobs", SchemaMode.MIGRATE);
		assertThat(objects("workhorse")).isEqualTo(2);
		assertThat(objects("workhorse_jobs")).isGreaterThan(2);
	}

	@Test
	void schemaOfAnotherApplicationIsRefusedWithoutRightsToIt() {
		this.jdbc.execute("create schema workhorse");
		this.jdbc.execute("create table workhorse.horse (name text)");
		String guest = "guest_" + this.database.name();
		this.jdbc.execute("create role " + guest);
		try {
			DataSource dataSource = this.database
				.newDataSource((config) -> config.setConnectionInitSql("set role " + guest));
			assertThatExceptionOfType(SchemaException.class)
				.isThrownBy(() -> Workhorse.builder(dataSource).build().prepareSchema())
				.withMessageContaining("belongs to another application");
		}
		finally {
			this.jdbc.execute("drop role " + guest);
		}
	}

	@Test
	void emptySchemaThatSomebodyMadeIsUsed() {
		this.jdbc.execute("create schema workhorse");
		prepare("workhorse", SchemaMode.MIGRATE);
		prepare("workhorse", SchemaMode.VALIDATE);
	}

	private void prepare(String schema, SchemaMode mode) {
		Workhorse.builder(this.database.dataSource()).schema(schema).schemaMode(mode).build().prepareSchema();
	}

	private int objects(String schema) {
		return this.jdbc.queryForObject("select count(*) from pg_class where relnamespace = to_regnamespace(?)",
				Integer.class, schema);
	}

}
