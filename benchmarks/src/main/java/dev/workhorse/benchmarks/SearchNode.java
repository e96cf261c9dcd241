package dev.workhorse.benchmarks;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.SearchStep;
import dev.workhorse.runtime.Workhorse;

/**
 * A JVM in which one version of Workhorse searches all payloads for a text. It reads the
 * text from each line of its input, and prints how many jobs have it.
 */
public final class SearchNode implements AutoCloseable {

	private static final String ANSWER = "found ";

	private static final int PAGE = 50;

	private final Process process;

	SearchNode(String classPath, String url, String heap) throws IOException {
		String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
		this.process = new ProcessBuilder(java, "-Xmx" + heap, "-XX:+ExitOnOutOfMemoryError", "-cp", classPath,
				SearchNode.class.getName(), url)
			.redirectError(ProcessBuilder.Redirect.INHERIT)
			.start();
	}

	/**
	 * Search to the end, for a text that exactly one job has.
	 * @return the milliseconds that it took
	 */
	double search(String text) throws IOException {
		long start = System.nanoTime();
		this.process.outputWriter(StandardCharsets.UTF_8).append(text).append('\n').flush();
		String answer = this.process.inputReader(StandardCharsets.UTF_8)
			.lines()
			.filter((line) -> line.startsWith(ANSWER))
			.findFirst()
			.orElseThrow(() -> new IllegalStateException("The node ended during a search; it may be out of memory"));
		if (!answer.equals(ANSWER + 1)) {
			throw new IllegalStateException("Expected to find one job, but " + answer);
		}
		return (System.nanoTime() - start) / 1e6;
	}

	@Override
	public void close() {
		this.process.destroy();
		this.process.onExit().join();
	}

	public static void main(String[] args) throws IOException {
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl(args[0]);
			pool.setMaximumPoolSize(2);
			Jobs jobs = Workhorse.builder(pool).build().jobs();
			BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
			for (String text = input.readLine(); text != null; text = input.readLine()) {
				System.out.println(ANSWER + count(jobs, text));
			}
		}
	}

	private static int count(Jobs jobs, String text) {
		int found = 0;
		String after = null;
		do {
			SearchStep step = jobs.search(JobSearch.all().matching(text).inPayloads(), after, PAGE);
			found += step.hits().size();
			after = step.next();
		}
		while (after != null);
		return found;
	}

}
