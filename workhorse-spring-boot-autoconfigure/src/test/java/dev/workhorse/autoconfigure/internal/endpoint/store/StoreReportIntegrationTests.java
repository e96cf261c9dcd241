package dev.workhorse.autoconfigure.internal.endpoint.store;

import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.internal.ParallelStoreQuery;
import dev.workhorse.autoconfigure.internal.ParallelStoreQuery.Answer;
import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.JobStores;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import dev.workhorse.testsupport.TenantScope;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Kind.EXHAUSTIVE)
class StoreReportIntegrationTests {

	@AutoClose
	private static final TestDatabase first = TestJobStore.migratedDatabase();

	@AutoClose
	private static final TestDatabase second = TestJobStore.migratedDatabase();

	private static final StatementCounter counter = StatementCounter.on(second.dataSource());

	private static Workhorse workhorse;

	@BeforeAll
	static void start() {
		workhorse = Workhorse.builder(first.dataSource()).manual().stores(new Tenants()).build();
		workhorse.start();
	}

	@AfterAll
	static void stop() {
		workhorse.stop(Duration.ZERO);
	}

	// One of them turns JIT off for the counts.
	@Test
	void quietStoreTakesFourStatements() {
		workhorse.inStore("globex", () -> StoreReport.read(workhorse));
		counter.reset();
		workhorse.inStore("globex", () -> StoreReport.read(workhorse));
		assertThat(counter.sql()).hasSize(4);
	}

	@Test
	void storeThatHangsHoldsOneConnectionAndHidesNoOther() throws Exception {
		ParallelStoreQuery<StoreReport> known = StoreReport.survey(workhorse);
		Polling.await("both answers").until(() -> known.resultsByStore().size() == 2);
		try (Connection migration = first.dataSource().getConnection(); Statement lock = migration.createStatement()) {
			lock.execute("begin; lock table workhorse.job_run");
			Polling.await("an old answer to be marked").untilAsserted(() -> {
				Map<String, Answer<StoreReport>> answers = known.resultsByStore();
				assertThat(answers.get("acme").superseded()).isTrue();
				assertThat(answers.get("globex").superseded()).isFalse();
			});
			ParallelStoreQuery<StoreReport> fresh = StoreReport.survey(workhorse);
			for (int call = 0; call < 3; call++) {
				Polling.await("the other store")
					.untilAsserted(() -> assertThat(fresh.resultsByStore()).containsOnlyKeys("globex"));
			}
			Polling.await("one waiting session for each survey")
				.until(() -> new JdbcTemplate(first.dataSource()).queryForObject(
						"select count(*) from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'",
						Integer.class) == 2);
			lock.execute("rollback");
			Polling.await("both answers again").until(() -> fresh.resultsByStore().size() == 2);
		}
	}

	private static final class Tenants extends TenantScope implements JobStores {

		@Override
		public List<JobStore> all() {
			return List.of(JobStore.named("acme").inDatabase(first.dataSource()),
					JobStore.named("globex").inDatabase(counter.dataSource()));
		}

	}

}
