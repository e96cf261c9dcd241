package dev.workhorse.autoconfigure;

import java.util.List;

import org.junit.jupiter.api.Test;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.orm.jpa.JpaTransactionManager;

import static org.assertj.core.api.Assertions.assertThat;

class WorkhorseRuntimeHintsTests {

	private final RuntimeHints hints = new RuntimeHints();

	@Test
	void statementsAndChangelogAreKept() {
		new WorkhorseRuntimeHints().registerHints(this.hints, getClass().getClassLoader());
		for (String resource : List.of("dev/workhorse/db/changelog.sql", "dev/workhorse/db/upgrade-2/files.txt",
				"dev/workhorse/db/upgrade-2/99-version.sql", "dev/workhorse/internal/worker/claim/claim-jobs.sql")) {
			assertThat(getClass().getClassLoader().getResource(resource)).isNotNull();
			assertThat(RuntimeHintsPredicates.resource().forResource(resource)).accepts(this.hints);
		}
	}

	@Test
	void dataSourceOfAJpaTransactionManagerIsFound() throws Exception {
		new WorkhorseRuntimeHints().registerHints(this.hints, getClass().getClassLoader());
		assertThat(RuntimeHintsPredicates.reflection()
			.onMethodInvocation(JpaTransactionManager.class.getMethod("getDataSource"))).accepts(this.hints);
	}

}
