package dev.workhorse.stores;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.runtime.StoreStatus;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Kind.PROCESS)
class StoresUnderKillIntegrationTests {

	private static final int KILLS = TestSize.of(1, 5);

	@AutoClose
	private final CoreDatabase first = CoreDatabase.create();

	@AutoClose
	private final CoreDatabase second = CoreDatabase.create();

	@Test
	void everyJobTakesEffectOnceAndInItsStore() {
		List.of(this.first, this.second)
			.forEach((database) -> database.jdbc().execute("create table effect (job uuid, sender text, tenant text)"));
		Tenants tenants = StoresNode.tenants(this.first.dataSource(), this.second.dataSource());
		Map<String, List<UUID>> accepted = Map.of("a", new ArrayList<>(), "b", new ArrayList<>(), "c",
				new ArrayList<>());
		for (int kill = 0; kill < KILLS; kill++) {
			Workhorse survivor = StoresNode.node(tenants, Thread::yield);
			accepted
				.forEach((store, jobs) -> survivor
					.inStore(store,
							() -> survivor.queue()
								.enqueueAll(Collections.nCopies(50, new EnqueueRequest("book", store))))
					.forEach((result) -> jobs.add(result.jobId())));
			killANodeAtWork();
			drain(survivor);
		}
		accepted.forEach((store,
				jobs) -> assertThat(new JdbcTemplate(tenants.stores.get(store).dataSource())
					.queryForList("select job from effect where sender = ? and tenant = sender", UUID.class, store))
					.containsExactlyInAnyOrderElementsOf(jobs));
	}

	private void killANodeAtWork() {
		TestDatabase database = this.first.database();
		try (ChildJvm node = ChildJvm.of(StoresNode.class)
			.args(database.jdbcUrl(), this.second.database().jdbcUrl(), database.username(), database.password())
			.start()) {
			node.awaitLine("uncommitted");
			node.kill9();
		}
	}

	private static void drain(Workhorse node) {
		node.start();
		try {
			for (StoreStatus store : node.stores()) {
				Polling.await("the jobs of " + store.name())
					.until(() -> node.inStore(store.name(), node.jobs()::countLive), List::isEmpty);
			}
		}
		finally {
			node.stop(Duration.ofSeconds(5));
		}
	}

}
