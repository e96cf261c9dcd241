package dev.workhorse.sample.oncall;

import java.util.List;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobHandler;

import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * A workflow of dependent jobs: pick the goods, print a label for each parcel, and then
 * book the carrier. If a label fails, the booking fails with it, and running the label
 * again revives both.
 */
@Component
class Shipments {

	private final Queue queue;

	private final StagedFaults faults;

	Shipments(Queue queue, StagedFaults faults) {
		this.queue = queue;
		this.faults = faults;
	}

	/**
	 * Enqueue all jobs of a shipment, or none.
	 * @return the id of the last job
	 */
	@Transactional
	UUID ship(Customer customer, String orderId, List<String> parcels) {
		EnqueueOptions.Schedulable hers = EnqueueOptions.defaults().concurrencyKey(customer.id()).tags(customer.tag());
		UUID picked = this.queue.enqueue("shipment.pick", orderId, hers);
		List<UUID> labels = parcels.stream()
			.map((parcel) -> this.queue.enqueue("shipment.label", parcel, hers.after(picked)))
			.toList();
		return this.queue.enqueue("shipment.book", orderId, hers.after(labels));
	}

	@JobHandler("shipment.pick")
	String pick(String orderId) {
		return "Picked the goods of " + orderId;
	}

	// A jam needs a person, so another attempt would not help.
	@JobHandler(value = "shipment.label", noRetryFor = StagedFailure.class)
	String printLabel(String parcel) {
		this.faults.callPrinter(parcel);
		return "Printed the label of " + parcel;
	}

	@JobHandler("shipment.book")
	String bookCarrier(String orderId) {
		return "The carrier collects " + orderId;
	}

}
