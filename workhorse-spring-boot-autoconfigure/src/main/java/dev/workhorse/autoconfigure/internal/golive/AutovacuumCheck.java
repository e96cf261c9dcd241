package dev.workhorse.autoconfigure.internal.golive;

import java.util.List;
import java.util.stream.Stream;

/**
 * Autovacuum runs, which also needs the server to count changed rows.
 */
final class AutovacuumCheck extends Check {

	AutovacuumCheck() {
		super("autovacuum", "See that autovacuum and track_counts are on.");
	}

	@Override
	Finding run(Facts facts) {
		List<Finding> open = Stream.of("autovacuum", "track_counts")
			.map(facts.database()::setting)
			.filter(Setting::isOff)
			.map((setting) -> Finding.open("With %s off, the job tables keep growing.".formatted(setting.name()),
					setting.changeOnServer("on")))
			.toList();
		return Finding.allOf(open, "Autovacuum is on.");
	}

}
