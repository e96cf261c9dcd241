package dev.workhorse.docs.readme;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.CrashTest;
import dev.workhorse.test.JobTester;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.ContextConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

@JdbcTest
@AutoConfigureWorkhorse(strict = true)
@ContextConfiguration(classes = InvoiceService.class)
class InvoiceServiceIntegrationTests {

	@Autowired
	private InvoiceService invoices;

	@Autowired
	private JobTester jobs;

	@Autowired
	private JdbcTemplate jdbc;

	@BeforeEach
	void createInvoice() {
		this.jdbc.execute("create temporary table invoice (id bigint primary key, state text not null)");
		this.jdbc.update("insert into invoice values (1, 'new')");
	}

	@CrashTest
	void approvedInvoiceIsCaptured() {
		this.invoices.approve(1);
		this.jobs.runDue();
		assertThat(stateOf(1)).isEqualTo("captured");
	}

	@Test
	void noRepeatUndoesTheCapture() {
		UUID job = this.invoices.approve(1);
		assertThat(this.invoices.approve(1)).isEqualTo(job);
		this.jobs.runDue();
		assertThat(this.invoices.approve(1)).isEqualTo(job);
		assertThat(stateOf(1)).isEqualTo("captured");
		this.jdbc.update("update invoice set state = 'refunded'");
		this.jobs.advance(Duration.ofDays(2));
		this.invoices.approve(1);
		assertThat(this.jobs.runDue()).isOne();
		assertThat(stateOf(1)).isEqualTo("refunded");
	}

	@Test
	void lastChangeWins(@Autowired Conductor conductor) {
		long productId = 7;
		for (String product : List.of("old name", "new name")) {
			conductor.invoke("product.index", product, InvokeOptions.latest("product:" + productId));
		}
		assertThat(this.jobs).hasEnqueued("product.index").once().withPayload("new name");
	}

	private String stateOf(long id) {
		return this.jdbc.queryForObject("select state from invoice where id = ?", String.class, id);
	}

}
