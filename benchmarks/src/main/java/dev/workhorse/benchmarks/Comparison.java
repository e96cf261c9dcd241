package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Runs cases in turn, round after round, so that a noisy minute hits all of them alike,
 * and compares each with others of the same round.
 */
final class Comparison {

	private final BenchmarkDatabase database;

	private final Arguments arguments;

	private final Runnable beforeRound;

	private final WarmUp warmUp;

	private final List<Case> cases = new ArrayList<>();

	Comparison(BenchmarkDatabase database, Arguments arguments, Runnable beforeRound) {
		this.database = database;
		this.arguments = arguments;
		this.beforeRound = beforeRound;
		this.warmUp = new WarmUp(arguments);
	}

	/**
	 * Add a case that every thread repeats until the time is over.
	 * @param against the names of those to compare with, at as many threads
	 */
	Comparison add(String name, int threads, IntSupplier decision, String... against) {
		return add(name, threads, (ignored, deadline) -> () -> {
			long decisions = 0;
			while (System.nanoTime() < deadline) {
				decisions += decision.getAsInt();
			}
			return decisions;
		}, against);
	}

	Comparison add(String name, int threads, Work work, String... against) {
		return add(new Case(name, threads, List.of(against), work, () -> {
		}));
	}

	/**
	 * Add a case with something to do before it, each time.
	 */
	Comparison add(String name, int threads, Work work, Runnable before) {
		return add(new Case(name, threads, List.of(), work, before));
	}

	/**
	 * Show only the ratios of the last case, because another workload has its figures.
	 */
	Comparison figuresIn(String workload) {
		this.cases.get(this.cases.size() - 1).figuresIn = workload;
		return this;
	}

	private Comparison add(Case added) {
		this.cases.add(added);
		return this;
	}

	/**
	 * Warm up each case, then run the rounds that count.
	 */
	Comparison run() {
		if (this.arguments.warmUp() > 0) {
			this.beforeRound.run();
			this.cases.forEach((each) -> this.warmUp.run(each.title(), () -> measure(each, new Costs())));
		}
		for (int round = 0; round < this.arguments.rounds(); round++) {
			this.beforeRound.run();
			this.cases.forEach((each) -> each.rates.add(measure(each, each.costs)));
		}
		return this;
	}

	/**
	 * Run a case once, and add the database's work to the given costs.
	 * @return the decisions a second
	 */
	private double measure(Case measured, Costs costs) {
		measured.before.run();
		Usage before = Usage.read(this.database.jdbc());
		Supplier<Duration> time = this.database.serverTimeFromNow();
		long start = System.nanoTime();
		long made = decisions(measured, start + this.arguments.each().toNanos());
		double seconds = (System.nanoTime() - start) / 1e9;
		costs.add(made, time.get(), Usage.read(this.database.jdbc()).since(before));
		return made / seconds;
	}

	private static long decisions(Case measured, long deadline) {
		ExecutorService executor = Executors.newFixedThreadPool(measured.threads);
		try {
			Callable<Long> work = measured.work.perThread(measured.threads, deadline);
			List<Future<Long>> running = new ArrayList<>();
			for (int i = 0; i < measured.threads; i++) {
				running.add(executor.submit(work));
			}
			long decisions = 0;
			for (Future<Long> thread : running) {
				decisions += thread.get();
			}
			return decisions;
		}
		catch (InterruptedException | ExecutionException ex) {
			throw new IllegalStateException(measured.name, ex);
		}
		finally {
			executor.shutdownNow();
		}
	}

	/**
	 * The medians, with the lowest and the highest of all rounds.
	 * @return a table in Markdown
	 */
	String table() {
		StringBuilder table = new StringBuilder(
				"| what | threads | a second | ratio | WAL bytes | statements | round trips |\n")
			.append("|---|---|---|---|---|---|---|\n");
		for (Case measured : this.cases) {
			String elsewhere = measured.figuresIn;
			table.append("| %s | %d | %s | %s | %s |%n".formatted(measured.name, measured.threads,
					(elsewhere != null) ? "see [%1$s](#%1$s)".formatted(elsewhere) : measured.rates.spread(),
					ratios(measured), (elsewhere != null) ? " |  | " : measured.costs.usageCells()));
		}
		return table + warmUpNote();
	}

	String warmUpNote() {
		return this.warmUp.note();
	}

	Figures rates(String name, int threads) {
		return find(name, threads).rates;
	}

	Costs costs(String name, int threads) {
		return find(name, threads).costs;
	}

	private Case find(String name, int threads) {
		return this.cases.stream()
			.filter((each) -> each.name.equals(name) && each.threads == threads)
			.findFirst()
			.orElseThrow();
	}

	private String ratios(Case measured) {
		List<String> ratios = new ArrayList<>();
		for (String against : measured.against) {
			for (Case other : this.cases) {
				if (other.name.equals(against) && other.threads == measured.threads) {
					ratios.add(measured.rates.against(other.rates).ratio() + " of " + other.name);
				}
			}
		}
		return String.join("<br>", ratios);
	}

	Chart chart(String title) {
		return Chart.bars(title, this.cases.stream()
			.filter((measured) -> measured.figuresIn == null)
			.map((measured) -> new Chart.Bar(measured.title(), measured.rates.median(), !measured.against.isEmpty()))
			.toList());
	}

	/**
	 * What is measured, and what was found.
	 */
	private static final class Case {

		private final String name;

		private final int threads;

		private final List<String> against;

		private final Work work;

		private final Runnable before;

		private @Nullable String figuresIn;

		private final Figures rates = new Figures();

		private final Costs costs = new Costs();

		private Case(String name, int threads, List<String> against, Work work, Runnable before) {
			this.name = name;
			this.threads = threads;
			this.against = against;
			this.work = work;
			this.before = before;
		}

		private String title() {
			return this.name + ", threads: " + this.threads;
		}

	}

	/**
	 * Prepares what each thread does until a deadline: it returns how many decisions it
	 * made.
	 */
	@FunctionalInterface
	interface Work {

		Callable<Long> perThread(int threads, long deadline);

	}

}
