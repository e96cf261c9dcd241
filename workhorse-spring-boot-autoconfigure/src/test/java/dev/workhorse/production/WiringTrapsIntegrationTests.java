package dev.workhorse.production;

import java.util.UUID;

import dev.workhorse.testsupport.Kind;
import jakarta.persistence.EntityManagerFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.orm.jpa.support.OpenEntityManagerInViewInterceptor;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionCallback;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.context.request.ServletWebRequest;
import org.springframework.web.context.request.WebRequest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Falls into the traps that {@code docs/operating/database.md} names, and follows its
 * advice.
 */
@Tag(Kind.PROCESS)
class WiringTrapsIntegrationTests {

	@AutoClose
	private static final ProductionNode node = new ProductionNode();

	@Test
	void moduleThatCallsJpaNeedsTheJpaManager() {
		TransactionTemplate jpa = new TransactionTemplate(node.bean(PlatformTransactionManager.class));
		TransactionCallback<UUID> module = (outer) -> jpa.execute((inner) -> node.queue.enqueue("unhandled"));
		assertThatExceptionOfType(TransactionException.class)
			.isThrownBy(() -> node.transaction("billingTransactionManager").execute(module));
		assertThat(node.jobs.find(node.transaction("transactionManager").execute(module))).isPresent();
	}

	@Test
	void requestThatReadsFirstCanEnqueueOnlyWithoutOpenInView() {
		OpenEntityManagerInViewInterceptor openInView = new OpenEntityManagerInViewInterceptor();
		openInView.setEntityManagerFactory(node.bean(EntityManagerFactory.class));
		WebRequest request = new ServletWebRequest(new MockHttpServletRequest());
		openInView.preHandle(request);
		try {
			assertThatThrownBy(this::readAndEnqueue).hasMessageContaining("read-only transaction");
		}
		finally {
			openInView.afterCompletion(request, null);
		}
		assertThat(node.jobs.find(readAndEnqueue())).isPresent();
	}

	private UUID readAndEnqueue() {
		node.onStandby(() -> node.jobs.find(UUID.randomUUID()));
		return node.write(() -> node.queue.enqueue("unhandled"));
	}

}
