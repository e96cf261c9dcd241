package dev.workhorse.autoconfigure.internal.handler;

import java.util.List;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.event.DurableEventListener;
import dev.workhorse.handler.JobFailureHandler;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.JobItem;
import dev.workhorse.recurring.Recurring;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A bad value that an annotation has from a property names that property.
 */
class AttributeSourceIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private final ApplicationContextRunner application = TestJobStore.application(database)
		.withPropertyValues("workhorse.worker.enabled=false");

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			executionTimeout | soon | 1h30m
			executionTimeout | 0s | 1ms
			retryPolicy | often | fixed:1m30s
			retryPolicy | fixed:0s | fixed:1ms
			succeededRetention | 1w | 7d
			failedRetention | -1d | 0d
			cancelledRetention | 4000d | 3650d
			linger | 2m | 1s
			event | workhorse.signal/x | paid
			filter | cents | /cents = 5
			cron | daily | 0 0 6 * * *
			cron | '' | -
			every | 1500ms | 1h30m
			fixedDelay | 15 | 15s
			zone | Mars | UTC
			from | tomorrow | 2030-01-01
			from | 2050-01-01 | 2030-01-01
			until | never | 2040-01-01
			ttl | forever | 90d
			listenerTimeout | soon | 1m
			failureTimeout | soon | 1m
			type | other | typed
			untyped | '' | untyped
			""")
	@Tag(Kind.EXHAUSTIVE)
	void settingTheNamedPropertyLetsTheApplicationStart(String property, String bad, String good) {
		assertNamesProperty("mail." + property, bad, good);
	}

	@ParameterizedTest
	@ValueSource(strings = { "typeQueue", "eventQueue", "listenerQueue", "recurringQueue", "listenerId", "name",
			"store", "payloadFields", "untyped" })
	@Tag(Kind.EXHAUSTIVE)
	void nameThatIsTooLongNamesItsProperty(String property) {
		assertNamesProperty("mail." + property, "n".repeat(257), "short");
	}

	private void assertNamesProperty(String property, String bad, String good) {
		ApplicationContextRunner configured = this.application.withBean(Configured.class);
		configured.withPropertyValues(property + "=" + bad)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll("Configured.", "(from \"", "set the property '", "'" + property + "'")
				.hasMessageNotContaining("mail.innocent"));
		configured.withPropertyValues(property + "=" + good).run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void valueOfOnePropertyBlamesOnlyThatProperty() {
		this.application.withBean(Plain.class)
			.withPropertyValues("mail.timeout=soon")
			.run((context) -> assertThat(context).getFailure()
				.hasMessageEndingWith("'executionTimeout' must be a duration such as 15m, 90d or PT1H but was 'soon' "
						+ "(from \"${mail.timeout}\"); set the property 'mail.timeout' to a valid value"));
	}

	@Test
	void missingPropertyShouldBeSet() {
		ApplicationContextRunner plain = this.application.withBean(Plain.class);
		plain.run((context) -> assertThat(context).getFailure()
			.hasMessageEndingWith("set the property 'mail.timeout' to a valid value"));
		plain.withPropertyValues("mail.timeout=15m").run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void textOfSeveralPartsNamesEachPropertyAndTheAnnotation() {
		this.application.withBean(Composed.class)
			.withPropertyValues("all.max=1s")
			.run((context) -> assertThat(context).getFailure()
				.hasMessageEndingWith("set the property 'mail.first' or 'mail.max' or 'all.max' to a valid value, "
						+ "or correct the annotation"));
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void literalValueBlamesTheAnnotationAlthoughOtherAttributesHaveProperties() {
		this.application.withBean(Literal.class)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageEndingWith("but was 'soon'; correct the annotation"));
	}

	@Test
	void nodeWithoutTheHandlerNamesThePropertyAtTheRequest() {
		this.application.withPropertyValues("mail.ttl=forever")
			.run((context) -> assertThatExceptionOfType(InvalidRequestException.class)
				.isThrownBy(() -> context.getBean(Queue.class).enqueue(new Typed("a")))
				.withMessageContaining("'forever' (from \"${mail.ttl:1d}\")"));
	}

	@JobType(value = "typed", ttl = "${mail.ttl:1d}", queue = "${mail.typeQueue:default}")
	record Typed(@JobKey String id) {
	}

	record Notice(String text) {
	}

	static class Configured {

		@JobHandler(value = "${mail.untyped:send}", executionTimeout = "${mail.executionTimeout:}",
				retryPolicy = "${mail.retryPolicy:}", succeededRetention = "${mail.succeededRetention:}",
				failedRetention = "${mail.failedRetention:}", cancelledRetention = "${mail.cancelledRetention:}",
				maxAttemptsString = "${mail.innocent:}")
		void send() {
		}

		@JobHandler("${mail.type:typed}")
		void typed(Typed payload) {
		}

		@JobFailureHandler(value = "typed", executionTimeout = "${mail.failureTimeout:}")
		void failed(Typed payload) {
		}

		@JobHandler(value = "batch", batch = 10, linger = "${mail.linger:}")
		void batch(List<JobItem<String>> items) {
		}

		@JobHandler(value = "subscriber", event = "${mail.event:paid}", filter = "${mail.filter:/cents = 1}",
				payloadFields = "${mail.payloadFields:cents}", eventQueue = "${mail.eventQueue:}")
		void subscriber() {
		}

		@DurableEventListener(id = "${mail.listenerId:listener}", queue = "${mail.listenerQueue:default}",
				executionTimeout = "${mail.listenerTimeout:}")
		void listener(Notice notice) {
		}

		@JobHandler("recurring")
		@Recurring(name = "innocent", cron = "${mail.innocent:0 0 5 * * *}", zone = "${mail.innocent:UTC}")
		@Recurring(name = "${mail.name:cron}", cron = "${mail.cron:0 0 6 * * *}", zone = "${mail.zone:UTC}",
				queue = "${mail.recurringQueue:}", store = "${mail.store:}")
		@Recurring(name = "every", every = "${mail.every:1h}", from = "${mail.from:}",
				until = "${mail.until:2045-01-01}")
		@Recurring(name = "delay", fixedDelay = "${mail.fixedDelay:1h}")
		void recurring() {
		}

	}

	static class Plain {

		@JobHandler(value = "send", executionTimeout = "${mail.timeout}")
		void send() {
		}

	}

	static class Composed {

		@JobHandler(value = "send", retryPolicy = "exponential:${mail.first:1m}:${mail.max:${all.max}}")
		void send() {
		}

	}

	static class Literal {

		@JobHandler(value = "send", executionTimeout = "soon", retryPolicy = "${mail.innocent:}")
		void send() {
		}

	}

}
