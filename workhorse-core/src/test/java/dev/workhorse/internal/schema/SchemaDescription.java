package dev.workhorse.internal.schema;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Describes everything in the schema as text.
 */
final class SchemaDescription {

	private SchemaDescription() {
	}

	static String of(JdbcTemplate jdbc) throws IOException {
		String query = new ClassPathResource("describe-schema.sql", SchemaDescription.class)
			.getContentAsString(StandardCharsets.UTF_8);
		return "The schema after a first start. Generated and checked by SchemaSnapshotIntegrationTests.\n"
				+ jdbc.queryForObject(query, String.class);
	}

}
