package dev.workhorse.sample.oncall;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/**
 * Stands in for a slow system that all customers share.
 */
@Component
class InvoiceArchive {

	private final Duration slowWork;

	InvoiceArchive(@Value("${sample.slow-work}") Duration slowWork) {
		this.slowWork = slowWork;
	}

	String read(String customer, int invoice) throws InterruptedException {
		TimeUnit.MILLISECONDS.sleep(this.slowWork.toMillis());
		return "%s-%d.pdf".formatted(customer, invoice);
	}

}
