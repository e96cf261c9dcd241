package dev.workhorse.growth;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.internal.json.HeapShare;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.SentSignal;
import dev.workhorse.operations.JobDetails.AttemptError;
import dev.workhorse.operations.Page;
import dev.workhorse.runtime.Workhorse;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Reads and writes lists of many large items. Throws if the outcome is wrong.
 */
public final class ListBoundsJvm {

	private static final EnqueueRequest CALLBACK = new EnqueueRequest("stored", "done");

	private final HikariDataSource pool = new HikariDataSource();

	private final Workhorse client;

	private ListBoundsJvm(String url) {
		this.pool.setJdbcUrl(url);
		this.client = Workhorse.builder(this.pool).build();
	}

	public static void main(String[] args) {
		ListBoundsJvm jvm = new ListBoundsJvm(args[0]);
		jvm.signals();
		jvm.errors();
		jvm.groups();
	}

	private void signals() {
		UUID job = this.client.queue().enqueue("stored", "x");
		this.client.workflows().signal(job, "note", "€" + "x".repeat(65_000));
		new JdbcTemplate(this.pool).update("""
				insert into workhorse.event (id, name, payload, emitted_at, dispatched_at, job_id, audit)
				select gen_random_uuid(), name, payload, emitted_at, dispatched_at, job_id, jsonb_build_object('by', n)
				from workhorse.event, generate_series(1, 999) as n
				where job_id = ?""", job);
		List<String> senders = new ArrayList<>();
		String next = null;
		do {
			Page<SentSignal> page = Internals.of(this.client).workflows().sentSignals(job, next, 1_000);
			assertThat(page.items().size()).isLessThanOrEqualTo(HeapShare.MAX_PAGE_BYTES / 65_000 + 1);
			page.items().forEach((signal) -> senders.add(signal.by()));
			next = page.next();
		}
		while (next != null);
		assertThat(senders).hasSize(1_000).doesNotHaveDuplicates();
	}

	private void errors() {
		UUID job = this.client.queue().enqueue("stored", "x");
		new JdbcTemplate(this.pool).update(
				"""
						insert into workhorse.job_event (job_id, at, kind, attempt, details)
						select ?, now(), 'attempt-failed', n,
						  jsonb_build_object('type', 'Down', 'message', '€' || repeat('m', 1999), 'stack', '€' || repeat('s', 7999))
						from generate_series(1, 10000) as n""",
				job);
		List<AttemptError> errors = this.client.jobs().find(job).orElseThrow().errors();
		assertThat(errors.size()).isEqualTo(10_000);
		assertThat(errors.get(0).message()).hasSize(101).endsWith("…");
		assertThat(errors.get(0).stack()).startsWith("(not shown");
		assertThat(errors.subList(9_900, 10_000))
			.allMatch((error) -> error.message().length() == 2_000 && error.stack().length() == 8_000);
	}

	private void groups() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> this.client.workflows().enqueueGroup(CALLBACK, rows(100_000, 650)))
			.withMessageContaining(
					"at most %,d bytes of payloads on this heap".formatted(HeapShare.MAX_GROUP_HEAP_BYTES));
		UUID fitting = this.client.workflows().enqueueGroup(CALLBACK, rows(1_000, 40_000)).jobId();
		assertThat(this.client.workflows().progress(fitting).total()).isEqualTo(1_000);
	}

	private static List<EnqueueRequest> rows(int count, int length) {
		return IntStream.range(0, count)
			.mapToObj((i) -> new EnqueueRequest("stored", (1_000_000 + i) + "€" + "x".repeat(length - 8)))
			.toList();
	}

}
