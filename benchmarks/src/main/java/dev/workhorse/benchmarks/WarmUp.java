package dev.workhorse.benchmarks;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;

/**
 * Repeats each case of a table in passes that do not count, until the case is steady.
 * <p>
 * A case is steady when its rate is within a tenth of the previous pass, and the JIT
 * compiler was busy for at most a quarter of the pass. The rate alone is not enough,
 * because it can stay level for seconds while the compiler competes for a core.
 */
final class WarmUp {

	private static final double MAX_CHANGE = 0.1;

	/** A compiler with a backlog is busy all the time, and a warm one now and then. */
	private static final double MAX_COMPILER_SHARE = 0.25;

	private final int maxPasses;

	private final Duration minPassLength;

	private final LongSupplier nanoTime;

	private final LongSupplier compilerMillis;

	private final List<String> unsteady = new ArrayList<>();

	WarmUp(Arguments arguments) {
		this(arguments.warmUp(), arguments.each(), System::nanoTime,
				ManagementFactory.getCompilationMXBean()::getTotalCompilationTime);
	}

	WarmUp(int maxPasses, Duration minPassLength, LongSupplier nanoTime, LongSupplier compilerMillis) {
		this.maxPasses = maxPasses;
		this.minPassLength = minPassLength;
		this.nanoTime = nanoTime;
		this.compilerMillis = compilerMillis;
	}

	/**
	 * Run a case until it is steady, or until the passes are used up.
	 * @param name how the note under the table names the case
	 */
	<E extends Exception> void run(String name, Work<E> work) throws E {
		Pass previous = null;
		for (int number = 1; number <= this.maxPasses; number++) {
			Pass pass = pass(work);
			System.out.printf(Locale.ROOT, "Warm-up %d of %s: rate %,.0f, compiler busy %.0f %%%n", number, name,
					pass.rate(), 100 * pass.compilerShare());
			if (previous != null && pass.isSteadyAfter(previous)) {
				return;
			}
			previous = pass;
		}
		this.unsteady.add(name);
	}

	/**
	 * Short work is repeated, since a pass could otherwise fall between two compilations.
	 */
	private <E extends Exception> Pass pass(Work<E> work) throws E {
		long start = this.nanoTime.getAsLong();
		long compilerStart = this.compilerMillis.getAsLong();
		Figures rates = new Figures();
		long nanos;
		do {
			rates.add(work.rate());
			nanos = this.nanoTime.getAsLong() - start;
		}
		while (nanos < this.minPassLength.toNanos());
		return new Pass(rates.median(), (this.compilerMillis.getAsLong() - compilerStart) * 1e6 / nanos);
	}

	/**
	 * Return the paragraph that tells the reader of a table whether its cases were
	 * steady.
	 */
	String note() {
		if (this.maxPasses == 0) {
			return "\n**Measured without a warm-up.**\n";
		}
		if (this.unsteady.isEmpty()) {
			return "\nEvery case was steady after its warm-up.\n";
		}
		return "\n**Not steady after the warm-up:** " + String.join("; ", this.unsteady) + ".\n";
	}

	/**
	 * The work of one case.
	 *
	 * @param <E> the exception that the work may throw
	 */
	@FunctionalInterface
	interface Work<E extends Exception> {

		/**
		 * Do the work once, and return its rate in any unit.
		 */
		double rate() throws E;

	}

	private record Pass(double rate, double compilerShare) {

		boolean isSteadyAfter(Pass previous) {
			return Math.abs(this.rate / previous.rate - 1) <= MAX_CHANGE && this.compilerShare <= MAX_COMPILER_SHARE;
		}

	}

}
