package dev.workhorse.docs.billing;

import java.time.Duration;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobHandler;

import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Billing {

	private final Bills bills; // a Spring Data repository

	private final Mails mails;

	private final Queue queue;

	Billing(Bills bills, Mails mails, Queue queue) {
		this.bills = bills;
		this.mails = mails;
		this.queue = queue;
	}

	@Transactional
	public void send(Bill bill) {
		if (this.bills.existsById(bill.getId())) {
			return; // saving a repeat would mark a paid bill as open
		}
		this.bills.save(bill);
		this.queue.enqueue(new RemindCustomer(bill.getId()), EnqueueOptions.defaults().delay(Duration.ofDays(30)));
	}

	@JobHandler
	public void remind(RemindCustomer reminder) {
		Bill bill = this.bills.findById(reminder.billId()).orElseThrow();
		if (!bill.isPaid()) {
			this.mails.remind(bill.getId(), bill.getCustomer()); // once for each id
		}
	}

	@JobType("bill.remind")
	record RemindCustomer(@JobKey long billId) {
	}

}
