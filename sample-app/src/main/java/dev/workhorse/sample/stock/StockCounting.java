package dev.workhorse.sample.stock;

import dev.workhorse.handler.JobHandler;
import dev.workhorse.recurring.Occurrence;
import dev.workhorse.recurring.Recurring;

import org.springframework.stereotype.Component;

/**
 * Counts the stock every few seconds.
 */
@Component
final class StockCounting {

	private final StockCounts counts;

	StockCounting(StockCounts counts) {
		this.counts = counts;
	}

	@JobHandler(value = "stock.count", transactional = true)
	@Recurring(every = "${sample.stock-count}")
	void count(Occurrence occurrence) {
		this.counts.add(occurrence.planned());
	}

}
