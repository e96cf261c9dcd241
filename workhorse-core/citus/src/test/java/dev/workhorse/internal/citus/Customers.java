package dev.workhorse.internal.citus;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import dev.workhorse.testsupport.Polling;
import org.awaitility.core.ConditionFactory;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Keeps requests flowing to every tenant of some shops, and checks what became of them.
 * Half are purchases in a transaction, and half are jobs that commit by themselves. A
 * failed request is repeated with its key.
 */
final class Customers implements AutoCloseable {

	final List<RuntimeException> errors = new CopyOnWriteArrayList<>();

	private final Map<UUID, Answer> answers = new ConcurrentHashMap<>();

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final List<CompletableFuture<Void>> running = new ArrayList<>();

	private final JdbcTemplate jdbc;

	private volatile boolean stopping;

	Customers(Cluster cluster, Shop... shops) {
		this.jdbc = cluster.coordinator;
		for (Shop shop : shops) {
			for (String tenant : Shop.TENANTS) {
				this.running.add(CompletableFuture.runAsync(() -> visit(shop, tenant), this.threads));
			}
		}
	}

	private void visit(Shop shop, String tenant) {
		while (!this.stopping) {
			for (boolean purchase : List.of(true, false)) {
				UUID key = UUID.randomUUID();
				Polling.await("an answer")
					.pollDelay(Duration.ofMillis(50))
					.pollInterval(Duration.ofMillis(200))
					.until(() -> request(shop, tenant, key, purchase));
			}
		}
	}

	private boolean request(Shop shop, String tenant, UUID key, boolean purchase) {
		try {
			UUID job = purchase ? shop.buy(tenant, key) : shop.enqueue(tenant, "invoice", key);
			this.answers.put(key, new Answer(tenant, key, job, purchase));
			return true;
		}
		catch (RuntimeException ex) {
			this.errors.add(ex);
			return false;
		}
	}

	void awaitProgress() {
		for (String tenant : Shop.TENANTS) {
			int before = ids("id", tenant, "invoice").size();
			await("more invoices").until(() -> ids("id", tenant, "invoice").size() > before + 5);
		}
	}

	/**
	 * Stop, check that each answered request has one job and one invoice, and return how
	 * many there were.
	 */
	int verify() {
		close();
		for (String tenant : Shop.TENANTS) {
			await("the end of all jobs").until(() -> ids("job_id", tenant, "job_run").isEmpty());
			List<Answer> own = this.answers.values()
				.stream()
				.filter((answer) -> answer.tenant().equals(tenant))
				.toList();
			List<UUID> jobs = own.stream().map(Answer::job).sorted().toList();
			assertThat(ids("id", tenant, "job")).isNotEmpty().isEqualTo(jobs);
			assertThat(ids("job_id", tenant, "job_outcome where state = 'succeeded'")).isEqualTo(jobs);
			assertThat(ids("purchase", tenant, "invoice")).isEqualTo(own.stream().map(Answer::key).sorted().toList());
			assertThat(ids("job_id", tenant, "purchase"))
				.isEqualTo(own.stream().filter(Answer::purchase).map(Answer::job).sorted().toList());
		}
		System.out.printf("Verified %d jobs after %d failed requests%n", this.answers.size(), this.errors.size());
		return this.answers.size();
	}

	private static ConditionFactory await(String description) {
		return Polling.await(description).pollInterval(Duration.ofMillis(300));
	}

	private List<UUID> ids(String column, String tenant, String table) {
		return this.jdbc.queryForList("select " + column + " from " + tenant + "." + table, UUID.class)
			.stream()
			.sorted()
			.toList();
	}

	@Override
	public void close() {
		this.stopping = true;
		this.threads.shutdown();
		this.running.forEach(CompletableFuture::join);
	}

	private record Answer(String tenant, UUID key, UUID job, boolean purchase) {

	}

}
