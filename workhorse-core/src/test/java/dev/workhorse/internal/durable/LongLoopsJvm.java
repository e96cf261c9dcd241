package dev.workhorse.internal.durable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.operations.Audit;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.runtime.Workhorse;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Runs long handlers on a small heap, and prints how each job has ended.
 */
public final class LongLoopsJvm {

	static final int ROUNDS = 1_000;

	private LongLoopsJvm() {
	}

	public static void main(String[] arguments) {
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl(arguments[0]);
			Workhorse node = Workhorse.builder(pool)
				.codec(new Jackson2PayloadCodec())
				.manual()
				.handler(HandlerDefinition.of("agent", String.class, (payload, job) -> agent(job)))
				.handler(HandlerDefinition.of("import", String.class,
						(payload, job) -> job.checkpoint("next", Boolean.class, () -> true)))
				.build();
			node.start();
			UUID agent = node.queue().enqueue("agent", "");
			while (node.run(agent).isPresent()) {
				node.workflows()
					.question(agent)
					.ifPresent((question) -> node.workflows()
						.answer(question.id(), true, new Audit("ada", "Looks right")));
			}
			System.out.println("agent: " + node.jobs().find(agent).orElseThrow().result());
			for (int steps : new int[] { 50_000, 300_000 }) {
				UUID id = node.queue().enqueue("import", "");
				new JdbcTemplate(pool).update("""
						insert into workhorse.checkpoint (job_id, name, seq, value, stored_at)
						select ?, 'row ' || n, n, to_jsonb(repeat('x', 500)), now() from generate_series(1, ?) as n""",
						id, steps);
				System.out.println(steps + " steps: " + node.run(id).orElseThrow().error());
			}
		}
	}

	// Keeps its whole conversation, as an agent must. Every seventh tool fails.
	private static int agent(JobContext job) {
		List<String> messages = new ArrayList<>();
		for (int round = 1; round <= ROUNDS; round++) {
			boolean fails = round % 7 == 0;
			messages.add(job.effect("model " + round, String.class, () -> "m".repeat(2_000)));
			if (round % 10 == 0) {
				job.ask("approve " + round, "Run tool " + round + "?", Boolean.class, Duration.ofDays(1));
			}
			try {
				messages.add(job.effect("tool " + round, String.class, () -> {
					if (fails) {
						throw new IllegalStateException("The tool is down");
					}
					return "t".repeat(2_000);
				}));
			}
			catch (IllegalStateException ex) {
				messages.add(ex.getMessage());
			}
		}
		return messages.size();
	}

}
