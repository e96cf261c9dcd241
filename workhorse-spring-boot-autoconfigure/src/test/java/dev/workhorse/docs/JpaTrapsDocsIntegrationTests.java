package dev.workhorse.docs;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.ExtrasOnRequest;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.data.jpa.repository.support.SimpleJpaRepository;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Follows the advice about JPA in {@code docs/learning/enqueue.md} and
 * {@code docs/recipes/brokers.md}.
 */
@NullMarked
@Tag(Kind.DOCS)
class JpaTrapsDocsIntegrationTests {

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database.dataSource());

	@BeforeEach
	void createParcel() {
		this.jdbc
			.execute("create table parcel (id text primary key, status text); insert into parcel values ('p1', 'new')");
	}

	@Test
	void requestNeedsASecondConnectionWithOpenInView() {
		try (ConfigurableApplicationContext context = startWithOneConnection(
				"--spring.datasource.hikari.connection-timeout=2000")) {
			assertThat(remind(context)).failure().hasStackTraceContaining("Connection is not available");
		}
	}

	@Test
	void requestNeedsOneConnectionWithoutOpenInView() {
		try (ConfigurableApplicationContext context = startWithOneConnection("--spring.jpa.open-in-view=false")) {
			assertThat(remind(context)).hasStatusOk();
			assertThat(this.jdbc.queryForList("select type from workhorse.job", String.class))
				.containsExactly("parcel.remind");
		}
	}

	private static MvcTestResult remind(ConfigurableApplicationContext context) {
		return MockMvcTester.from((WebApplicationContext) context).post().uri("/parcels/p1/reminders").exchange();
	}

	@Test
	void lastMessageHasTheStoredStatusOnlyIfTheEntityIsFlushedFirst() {
		try (ConfigurableApplicationContext context = start("--workhorse.worker.queues.outbox.ordered=true")) {
			assertThat(publishOverlappingUpdates(context, "packed", "sent", false)).containsExactly("packed", "sent");
			assertThat(storedStatus()).isEqualTo("packed");
			assertThat(publishOverlappingUpdates(context, "lost", "found", true)).containsExactly("lost", "found");
			assertThat(storedStatus()).isEqualTo("found");
		}
	}

	/**
	 * Let the second update go as far as it can before the first commits.
	 */
	private List<String> publishOverlappingUpdates(ConfigurableApplicationContext context, String first, String second,
			boolean flush) {
		Parcels parcels = context.getBean(Parcels.class);
		TransactionTemplate transactions = context.getBean(TransactionTemplate.class);
		parcels.published.clear();
		context.getBean(Jobs.class).pause("outbox", new Audit("ada", "the broker is down"));
		FutureTask<Void> other = new FutureTask<>(
				() -> transactions.executeWithoutResult((status) -> parcels.update(second, flush)), null);
		transactions.executeWithoutResult((status) -> {
			parcels.update(first, flush);
			new Thread(other).start();
			Polling.await("the second update").until(() -> other.isDone() || isAnUpdateWaiting());
		});
		context.getBean(Jobs.class).resume("outbox");
		return Polling.await("both messages")
			.until(() -> List.copyOf(parcels.published), (messages) -> messages.size() == 2);
	}

	private boolean isAnUpdateWaiting() {
		return !this.jdbc.queryForList("""
				select pid from pg_stat_activity
				where datname = current_database() and wait_event_type = 'Lock' and query like 'update parcel%'""")
			.isEmpty();
	}

	private @Nullable String storedStatus() {
		return this.jdbc.queryForObject("select status from parcel", String.class);
	}

	private ConfigurableApplicationContext startWithOneConnection(String setting) {
		return start(setting, "--spring.datasource.hikari.maximum-pool-size=1", "--workhorse.worker.enabled=false");
	}

	private ConfigurableApplicationContext start(String... settings) {
		return new SpringApplicationBuilder(Application.class).properties(TestJobStore.properties(this.database))
			.properties(ExtrasOnRequest.JPA)
			.properties("server.port=0", "spring.flyway.enabled=false", "spring.liquibase.enabled=false",
					"spring.data.jpa.repositories.enabled=false", "spring.main.banner-mode=off")
			.run(settings);
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Parcels.class)
	static class Application {

	}

	@RestController
	static class Parcels {

		private final List<String> published = new CopyOnWriteArrayList<>();

		private final SimpleJpaRepository<Parcel, String> repository;

		private final Queue queue;

		Parcels(EntityManager entities, Queue queue) {
			this.repository = new SimpleJpaRepository<>(Parcel.class, entities);
			this.queue = queue;
		}

		@PostMapping("/parcels/{id}/reminders")
		UUID remind(@PathVariable String id) {
			return this.queue.enqueue("parcel.remind", this.repository.findById(id).orElseThrow().id);
		}

		void update(String status, boolean flush) {
			Parcel parcel = this.repository.findById("p1").orElseThrow();
			parcel.status = status;
			if (flush) {
				this.repository.flush();
			}
			this.queue.enqueue(new ParcelChanged(parcel.id, status));
		}

		@JobHandler
		void publish(ParcelChanged message) {
			this.published.add(message.status());
		}

	}

	@JobType(value = "parcel.publish", queue = "outbox")
	record ParcelChanged(@ConcurrencyKey String id, String status) {
	}

	@Entity(name = "parcel")
	static class Parcel {

		@Id
		String id = "";

		String status = "";

	}

}
