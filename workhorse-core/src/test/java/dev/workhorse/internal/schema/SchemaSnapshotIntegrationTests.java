package dev.workhorse.internal.schema;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import dev.workhorse.CoreDatabase;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the migrated schema with the committed picture of it, so that every change of
 * the schema is seen in review.
 */
class SchemaSnapshotIntegrationTests {

	private static final Path SNAPSHOT = Path.of("../docs/reference/schema.txt");

	@Test
	void migratedSchemaIsTheCommittedOne() throws IOException {
		String schema;
		try (CoreDatabase database = CoreDatabase.create()) {
			schema = SchemaDescription.of(database.jdbc());
		}
		if (Boolean.getBoolean("workhorse.snapshot.update")) {
			Files.writeString(SNAPSHOT, schema);
		}
		assertThat(schema)
			.as("The migrated schema differs from %s. If the change is meant, run this test once with "
					+ "-Dworkhorse.snapshot.update=true and commit the file", SNAPSHOT)
			.isEqualTo(Files.readString(SNAPSHOT));
	}

}
