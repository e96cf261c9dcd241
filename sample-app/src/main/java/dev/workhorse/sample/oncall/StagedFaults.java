package dev.workhorse.sample.oncall;

import java.time.Duration;
import java.util.List;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Makes the mail provider and the label printer fail on request, and misspells a queue. A
 * real application has no such class. The faults are in the database, so that all nodes
 * see them.
 */
@Component
class StagedFaults {

	private static final Logger logger = LoggerFactory.getLogger(StagedFaults.class);

	private final JdbcClient jdbc;

	private final Queue queue;

	StagedFaults(JdbcClient jdbc, Queue queue) {
		this.jdbc = jdbc;
		this.queue = queue;
	}

	void takeMailProviderDown(Duration outage) {
		logger.info("Staged: the mail provider is down for {} s. Expect an error that says its queue pauses.",
				outage.toSeconds());
		this.jdbc.sql("insert into staged_outages (ends_at) values (now() + make_interval(secs => ?))")
			.param(outage.toSeconds())
			.update();
	}

	void callMailProvider() {
		if (this.jdbc.sql("select exists (select from staged_outages where ends_at > now())")
			.query(Boolean.class)
			.single()) {
			throw new StagedFailure("The mail provider answered 503");
		}
	}

	void jamPrinterAt(String parcel) {
		logger.info("Staged: the printer jams at parcel {}. Expect a warning that its job has failed.", parcel);
		this.jdbc.sql("insert into staged_jams (parcel) values (?)").param(parcel).update();
	}

	void callPrinter(String parcel) {
		if (this.jdbc.sql("delete from staged_jams where parcel = ?").param(parcel).update() > 0) {
			throw new StagedFailure("The printer jammed. The paper is free now, so run this job again");
		}
	}

	void announceExports() {
		logger.info("Staged: two customers export their invoices. Expect a warning that their queue is late.");
	}

	void misspellMailQueue(List<Customer> readers) {
		logger.info("Staged: newsletters go into the queue 'mial'. Expect a warning that no node handles them.");
		for (Customer reader : readers) {
			this.queue.enqueue(new Newsletters.Newsletter(reader.id(), reader.email()),
					EnqueueOptions.defaults().tags(reader.tag()).queue("mial"));
		}
	}

}
