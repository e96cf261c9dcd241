package dev.workhorse.chaos;

import java.util.List;
import java.util.Map;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * One way to use the product: what callers ask for, how it is handled, and what must hold
 * afterwards whatever has broken meanwhile.
 */
interface Traffic {

	/**
	 * Add the queues and limits that this traffic needs to a node.
	 */
	default void configure(WorkhorseBuilder node) {
	}

	/**
	 * Handlers, of which every node has its own.
	 */
	List<HandlerDefinition> handlers(Node node);

	/**
	 * Ask for something, in one of the threads that do.
	 */
	void call(Caller caller);

	/**
	 * Remove anything that would keep creating jobs after the last call.
	 */
	default void stop(Workhorse workhorse) {
	}

	/**
	 * Compare what was asked for and answered with what was stored and done.
	 */
	void check(Evidence evidence);

	/**
	 * Count the situations without which the checks would prove nothing.
	 */
	default Map<String, Integer> situations(JdbcTemplate jdbc, Requests requests) {
		return Map.of();
	}

	static List<Traffic> all() {
		return List.of(new RecurringTraffic(), new RetryTraffic(), new BulkTraffic(), new OrderedTraffic(),
				new RatedTraffic(), new LimitedTraffic(), new BurstTraffic(), new PlainTraffic(),
				new IdempotentTraffic(), new DebouncedTraffic(), new ThrottledTraffic(), new DedupedTraffic(),
				new LatestTraffic(), new SlotTraffic(), new CrowdTraffic(), new EventTraffic(), new FamilyTraffic(),
				new LinkedTraffic(), new PostingTraffic(), new BatchTraffic(), new SignalTraffic(),
				new RedriveTraffic(), new FailureTraffic(), new ProviderTraffic(), new ErasureTraffic(),
				new EffectTraffic(), new AbortTraffic(), new WhileUnfinishedTraffic(), new CopyTraffic(),
				new PausedTraffic(), new OrderedEventTraffic(), new WithdrawnTraffic(), new OwnLimitsTraffic(),
				new MovedTraffic(), new BusyTraffic(), new AgentTraffic());
	}

}
