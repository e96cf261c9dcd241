package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/**
 * The database's work for each request or job of one case, round by round.
 */
final class Costs {

	private final Figures micros = new Figures();

	private Usage used = Usage.NONE;

	private long count;

	/**
	 * Add a round.
	 * @param done how many requests or jobs the round had
	 * @param time the CPU time of the server's processes
	 */
	void add(long done, Duration time, Usage usage) {
		this.micros.add(time.toNanos() / 1e3 / Math.max(1, done));
		this.used = this.used.plus(usage);
		this.count += done;
	}

	String cpuCell() {
		return this.micros.spread();
	}

	/**
	 * Return the cells for WAL bytes and round trips.
	 */
	String trafficCells() {
		double each = Math.max(1, this.count);
		return String.format(Locale.ROOT, "%,.0f | %.1f", this.used.walBytes() / each, this.used.roundTrips() / each);
	}

	/**
	 * Return the ratio of CPU time to another case, with that case's name.
	 */
	String against(Costs other, String name) {
		return this.micros.against(other.micros).ratio() + " of " + name;
	}

	/**
	 * Return the ratios of CPU time to the cheaper of JobRunr and DBOS, and to
	 * db-scheduler. Peers that were not measured are left out.
	 */
	String againstPeers(Map<JobSystem, Costs> measured) {
		StringJoiner ratios = new StringJoiner("<br>");
		measured.entrySet()
			.stream()
			.filter((peer) -> peer.getKey() == JobSystem.JOBRUNR || peer.getKey() == JobSystem.DBOS)
			.min(Comparator.comparingDouble((peer) -> peer.getValue().micros.median()))
			.ifPresent((peer) -> ratios.add(against(peer.getValue(), peer.getKey().title())));
		Costs floor = measured.get(JobSystem.DB_SCHEDULER);
		if (floor != null) {
			ratios.add(against(floor, JobSystem.DB_SCHEDULER.title()));
		}
		return ratios.toString();
	}

}
