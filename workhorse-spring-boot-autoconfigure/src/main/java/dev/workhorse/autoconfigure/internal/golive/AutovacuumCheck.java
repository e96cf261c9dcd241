package dev.workhorse.autoconfigure.internal.golive;

import java.util.stream.Stream;

/**
 * Autovacuum runs for every table of the job store, which also needs the server to count
 * changed rows.
 */
final class AutovacuumCheck extends Check {

	AutovacuumCheck() {
		super("autovacuum",
				"See that autovacuum and track_counts are on, and that no job table has autovacuum_enabled off.");
	}

	@Override
	Finding run(Facts facts) {
		Stream<Finding> ofServer = Stream.of("autovacuum", "track_counts")
			.map(facts.database()::setting)
			.filter(Setting::isOff)
			.map((setting) -> Finding.open("With %s off, the job tables keep growing.".formatted(setting.name()),
					setting.changeOnServer("on")));
		Stream<Finding> ofTables = facts.database()
			.unvacuumedTables()
			.stream()
			.map((table) -> Finding.open("Autovacuum is off for %s, so it keeps growing.".formatted(table),
					Fix.of("As the table's owner or an administrator, run %s",
							"alter table %s reset (autovacuum_enabled, toast.autovacuum_enabled);".formatted(table))));
		return Finding.allOf(Stream.concat(ofServer, ofTables).toList(), "Autovacuum is on.");
	}

}
