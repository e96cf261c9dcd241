package dev.workhorse.autoconfigure.actuate;

import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.JobSummary;
import dev.workhorse.operations.Jobs;
import dev.workhorse.recurring.Recurring;
import dev.workhorse.testsupport.Polling;
import jakarta.validation.constraints.Email;
import jakarta.validation.constraints.NotNull;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.util.Assert;

/**
 * An application whose operators may start jobs.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
class StartableShop {

	static final String TYPES = "management.endpoint.workhorse.startable-types="
			+ "mail.send,invoice.capture,reindex,export,backfill,print,sync,order,elsewhere,misspelled";

	/**
	 * Masks card numbers, users, and error messages that mention a secret.
	 */
	@Bean
	SanitizingFunction secrets() {
		return (data) -> (data.getKey().equals("payload.card") || String.valueOf(data.getValue()).contains("secret"))
				? data.withSanitizedValue() : data;
	}

	@Bean
	Handlers handlers() {
		return new Handlers();
	}

	static JobDetails await(Jobs jobs, UUID job, JobState state) {
		return Polling.await("the state " + state)
			.until(() -> jobs.find(job).orElseThrow(), (found) -> found.state() == state);
	}

	static List<UUID> ids(Jobs jobs) {
		return jobs.list(JobFilter.all(), null, 1000).items().stream().map(JobSummary::id).toList();
	}

	static class Handlers {

		@JobHandler
		String send(Mail mail) {
			return "for " + MDC.get("tenant");
		}

		@JobHandler
		void capture(Capture capture) {
			if (capture.amount().signum() < 0) {
				throw new PermanentFailureException("The amount is negative");
			}
		}

		@JobHandler("reindex")
		void reindex() {
		}

		@JobHandler("backfill")
		void backfill(List<Capture> captures) {
		}

		@JobHandler
		String export(Export export, JobContext job) {
			return "for " + job.concurrencyKey();
		}

		@JobHandler("print")
		void print(Print print) {
		}

		@JobHandler("sync")
		@Recurring(every = "1d", from = "2099-01-01T00:00:00Z", queue = "provider")
		void sync() {
		}

		@JobHandler(value = "order", maxAttempts = 1)
		void order(Long invoice, JobContext job) {
			job.invokeChild("ship", "unhandled", invoice);
			job.invokeChild("capture", "invoice.capture", new Capture(invoice, BigDecimal.valueOf(-1)));
			job.awaitChild("capture", Object.class);
		}

		@JobHandler("payment")
		void pay(String account) {
		}

	}

	@JobType("mail.send")
	record Mail(@NotNull @Email String to, @Nullable String text, @Nullable Instant at, @Nullable Duration expiry,
			@Nullable List<String> copies) {

		Mail {
			Assert.isTrue(!"forbidden".equals(text), "The secret list has this text");
		}

		static Mail to(String address) {
			return new Mail(address, null, null, null, null);
		}

	}

	@JobType(value = "export", keyWhileUnfinished = true)
	record Export(@JobKey @ConcurrencyKey String customer) {
	}

	/**
	 * Like most payloads, this one does not declare whether its members may be null.
	 */
	@NullUnmarked
	record Print(int copies, DayOfWeek day, Boolean duplex) {
	}

	@JobType("invoice.capture")
	record Capture(@JobKey long invoice, @NotNull BigDecimal amount) {
	}

}
