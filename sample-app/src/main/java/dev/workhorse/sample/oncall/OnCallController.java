package dev.workhorse.sample.oncall;

import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

import dev.workhorse.operations.Audit;

import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/**
 * Starts each situation, and redirects to the view of the page that shows it.
 */
@RestController
final class OnCallController {

	private static final Customer GRACE = Customer.named("grace");

	private static final List<String> READERS = List.of("grace", "alan", "barbara", "donald", "edsger", "frances",
			"john", "ken", "leslie", "margaret", "niklaus", "radia");

	private static final Duration OUTAGE = Duration.ofSeconds(30);

	private static final Duration REMINDER_INTERVAL = Duration.ofSeconds(5);

	private final StagedFaults faults;

	private final Newsletters newsletters;

	private final Refunds refunds;

	private final Shipments shipments;

	private final Reminders reminders;

	private final Exports exports;

	OnCallController(StagedFaults faults, Newsletters newsletters, Refunds refunds, Shipments shipments,
			Reminders reminders, Exports exports) {
		this.faults = faults;
		this.newsletters = newsletters;
		this.refunds = refunds;
		this.shipments = shipments;
		this.reminders = reminders;
		this.exports = exports;
	}

	@PostMapping("/try/outage")
	ResponseEntity<String> outage() {
		this.faults.takeMailProviderDown(OUTAGE);
		READERS.stream().map(Customer::named).forEach(this.newsletters::sendTo);
		return show("Watch the queue 'mail' pause and resume", "/");
	}

	@PostMapping("/try/approval")
	ResponseEntity<String> approval() {
		UUID job = this.refunds.request(GRACE, newOrderId(), new BigDecimal("249.90"), "The chair arrived broken");
		return show("Answer the request for a refund", "/job/" + job);
	}

	@PostMapping("/try/workflow")
	ResponseEntity<String> workflow() {
		String orderId = newOrderId();
		List<String> parcels = List.of(orderId + "/1", orderId + "/2", orderId + "/3");
		this.faults.jamPrinterAt(parcels.get(1));
		UUID job = this.shipments.ship(GRACE, orderId, parcels);
		return show("Run the failed jobs again", "/workflow/" + job);
	}

	@PostMapping("/try/pause")
	ResponseEntity<String> pause() {
		for (int i = 0; i < READERS.size(); i++) {
			this.reminders.sendTo(Customer.named(READERS.get(i)), REMINDER_INTERVAL.multipliedBy(i + 1L));
		}
		return show("Pause the reminders, and resume them", "/jobs?type=reminder.send");
	}

	@PostMapping("/try/slow-down")
	ResponseEntity<String> slowDown() {
		this.faults.announceExports();
		Customer margaret = Customer.named("margaret");
		this.exports.upgrade(margaret, new Audit("shop", "She has bought the pro plan"));
		List<UUID> hers = this.exports.start(margaret, 600);
		this.exports.start(Customer.named("ken"), 100);
		return show("Slow Margaret down, and let this export go first", "/job/" + hers.get(hers.size() - 1));
	}

	@PostMapping("/try/move")
	ResponseEntity<String> move() {
		this.faults.misspellMailQueue(READERS.stream().map(Customer::named).toList());
		return show("Move the newsletters to the queue 'mail'", "/jobs?queue=mial");
	}

	private static String newOrderId() {
		return "C-" + ThreadLocalRandom.current().nextInt(100_000, 1_000_000);
	}

	private static ResponseEntity<String> show(String task, String view) {
		URI page = ServletUriComponentsBuilder.fromCurrentContextPath()
			.path("/actuator/workhorse")
			.fragment(view)
			.build()
			.toUri();
		return ResponseEntity.status(HttpStatus.SEE_OTHER).location(page).body(task + ": " + page + "\n");
	}

}
