package dev.workhorse.docs.billing;

import java.util.Optional;

import dev.workhorse.Queue;
import org.junit.jupiter.api.Test;

import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

class BillingTests {

	private final Bills bills = mock();

	private final Mails mails = mock();

	private final Billing billing = new Billing(this.bills, this.mails, mock(Queue.class));

	@Test
	void customerWhoHasPaidIsNotReminded() {
		Bill bill = new Bill(1, "ada@example.com");
		bill.pay();
		given(this.bills.findById(1L)).willReturn(Optional.of(bill));
		this.billing.remind(new Billing.RemindCustomer(1));
		then(this.mails).shouldHaveNoInteractions();
	}

}
