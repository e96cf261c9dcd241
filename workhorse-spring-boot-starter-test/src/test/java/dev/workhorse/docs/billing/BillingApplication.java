package dev.workhorse.docs.billing;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/**
 * The application that the page about testing tests.
 */
@SpringBootApplication(proxyBeanMethods = false)
class BillingApplication {

	@Bean
	Mails mails() {
		return (billId, customer) -> {
		};
	}

}
