package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Runs cases in turn, round after round, so that a noisy minute hits all of them alike.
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
	 */
	void add(String name, int threads, IntSupplier decision) {
		this.cases.add(new Case(name, threads, decision, new Figures(), new Costs()));
	}

	/**
	 * Warm up each case, then run the rounds that count.
	 */
	void run() {
		if (this.arguments.warmUp() > 0) {
			this.beforeRound.run();
			this.cases.forEach((each) -> this.warmUp.run(each.title(), () -> measure(each, new Costs())));
		}
		for (int round = 0; round < this.arguments.rounds(); round++) {
			this.beforeRound.run();
			this.cases.forEach((each) -> each.rates.add(measure(each, each.costs)));
		}
	}

	/**
	 * Run a case once, and add the database's work to the given costs.
	 * @return the decisions a second
	 */
	private double measure(Case measured, Costs costs) {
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
			List<Future<Long>> running = new ArrayList<>();
			for (int i = 0; i < measured.threads; i++) {
				running.add(executor.submit(() -> measured.repeatUntil(deadline)));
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

	private record Case(String name, int threads, IntSupplier decision, Figures rates, Costs costs) {

		String title() {
			return this.name + ", threads: " + this.threads;
		}

		long repeatUntil(long deadline) {
			long decisions = 0;
			while (System.nanoTime() < deadline) {
				decisions += this.decision.getAsInt();
			}
			return decisions;
		}

	}

}
