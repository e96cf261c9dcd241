package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * How fast waiting jobs are worked off.
 */
final class DrainWorkload implements Workload {

	private static final Duration PATIENCE = Duration.ofMinutes(10);

	/** What is slow is given a part of the jobs. */
	private static final int SLOW_SHARE = 10;

	/** A pass of the warm-up has a fifth of the jobs. */
	private static final int WARM_UP_SHARE = 5;

	private static final int JOBS = 50_000;

	@Override
	public String name() {
		return "drain";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) throws Exception {
		Map<Contender, Figures> rates = new LinkedHashMap<>();
		Map<Contender, String> usages = new LinkedHashMap<>();
		try (Contender workhorse = new WorkhorseContender(database);
				Contender dbScheduler = new DbSchedulerContender(database);
				Contender jobRunr = new JobRunrContender(database)) {
			List<Contender> contenders = List.of(dbScheduler, jobRunr, workhorse);
			WarmUp warmUp = new WarmUp(arguments);
			for (Contender contender : contenders) {
				int number = arguments.jobs(jobsOf(contender) / WARM_UP_SHARE);
				warmUp.run(contender.name(), () -> drain(database, contender, number).rate());
			}
			for (int round = 0; round < arguments.rounds(); round++) {
				for (Contender contender : contenders) {
					Drained drained = drain(database, contender, arguments.jobs(jobsOf(contender)));
					rates.computeIfAbsent(contender, (key) -> new Figures()).add(drained.rate());
					usages.put(contender, drained.usage());
				}
			}
			contenders.forEach(Contender::truncate);
			Section section = section(contenders, workhorse, rates, usages);
			return new Section(section.markdown().strip() + "\n" + warmUp.note(), section.chart());
		}
	}

	private int jobsOf(Contender contender) {
		return (contender instanceof JobRunrContender) ? JOBS / SLOW_SHARE : JOBS;
	}

	private Drained drain(BenchmarkDatabase database, Contender contender, int number) throws InterruptedException {
		contender.truncate();
		contender.enqueueAll(LongStream.range(0, number).mapToObj(Payload::small).toList());
		database.settle();
		CountDownLatch done = new CountDownLatch(number);
		Usage before = Usage.read(database.jdbc());
		contender.start((job) -> {
		}, (ended) -> done.countDown());
		long start = System.nanoTime();
		long left = done.getCount();
		boolean complete = done.await(PATIENCE.toSeconds(), TimeUnit.SECONDS);
		double seconds = (System.nanoTime() - start) / 1e9;
		Usage used = Usage.read(database.jdbc()).since(before);
		contender.stop();
		if (!complete) {
			throw new IllegalStateException(contender.name() + " has not ended " + done.getCount() + " jobs");
		}
		return new Drained(left / seconds, used.perEach(number));
	}

	private Section section(List<Contender> contenders, Contender workhorse, Map<Contender, Figures> rates,
			Map<Contender, String> usages) {
		StringBuilder table = new StringBuilder(
				"| system | jobs a second | Workhorse against it | WAL bytes a job | statements a job |"
						+ " round trips a job |\n|---|---|---|---|---|---|\n");
		List<Chart.Bar> bars = new ArrayList<>();
		StringBuilder settings = new StringBuilder();
		for (Contender contender : contenders) {
			Figures own = rates.getOrDefault(contender, new Figures());
			String ratio = (contender == workhorse) ? ""
					: rates.getOrDefault(workhorse, new Figures()).against(own).ratio();
			table.append(
					"| %s | %s | %s | %s |%n".formatted(contender.name(), own.spread(), ratio, usages.get(contender)));
			bars.add(new Chart.Bar(contender.name(), own.median(), contender == workhorse));
			settings.append("\n%s: %s.".formatted(contender.name(), contender.settings()));
		}
		return new Section(table.append(settings).toString(), Chart.bars("Jobs worked off in a second", bars));
	}

	private record Drained(double rate, String usage) {

	}

}
