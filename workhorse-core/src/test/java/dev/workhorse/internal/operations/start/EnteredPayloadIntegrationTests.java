package dev.workhorse.internal.operations.start;

import java.util.UUID;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.Queue;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.Audit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the concurrency key of a job that an operator starts or copies.
 */
class EnteredPayloadIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private static final Audit ADA = new Audit("ada", "by hand");

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private final JobStarts starts = Internals.of(this.nodes.start((node) -> node.manual()
		.concurrencyKeys((name, payload) -> "of the operator")
		.handler(HandlerDefinition.of("bill", Bill.class, (bill, job) -> null)))).jobStarts();

	@ParameterizedTest
	@CsvSource({ "acme, , acme", "acme, entered, entered", "' ', entered, entered", ", , " })
	void newJobTakesTheEnteredKeyOrThatOfItsPayload(String customer, String entered, String key) {
		StartRequest request = new StartRequest(database.unique("start"), "bill", json(customer), null, false, null,
				ADA, new StartOptions(null, entered, false));
		assertThat(keyOf(this.starts.start(request).jobId())).isEqualTo(key);
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			# the original's key, its customer, the copy's customer, the copy's key
			acme,   acme, acme,   acme
			acme,   acme, globex, globex
			acme,   acme,       ,
			thread,     ,       , thread
			thread, acme, acme,   thread
			thread,     , globex, globex
			thread, ' ',  globex, globex
			      , acme, acme,   acme
			      ,     ,       ,
			""")
	void copyKeepsItsKeyUnlessThatOfThePayloadIsEdited(String original, String customer, String edited, String key) {
		Queue queue = database.builder().concurrencyKeys((name, payload) -> original).build().queue();
		assertThat(keyOf(copy(queue.enqueue("bill", new PlainBill(customer, 1)), edited))).isEqualTo(key);
	}

	@ParameterizedTest
	@CsvSource({ "true, acme", "false, globex" })
	void copyOfACopyKnowsWhetherTheKeyWasAnOption(boolean option, String key) {
		UUID original = database.queue()
			.enqueue("bill", new Bill("acme", 1),
					(option) ? EnqueueOptions.defaults().concurrencyKey("acme") : EnqueueOptions.defaults());
		UUID copy = copy(original, "acme");
		assertThat(this.starts.takesConcurrencyKeyFromPayload("bill", copy)).isEqualTo(!option);
		assertThat(keyOf(copy(copy, "globex"))).isEqualTo(key);
	}

	@Test
	void editToABlankKeyIsRefused() {
		UUID original = database.queue().enqueue("bill", new Bill("acme", 1));
		long jobs = database.count("job");
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> copy(original, " "))
			.withMessageContaining("Bill.customer");
		assertThat(database.count("job")).isEqualTo(jobs);
	}

	private UUID copy(UUID original, String customer) {
		StartRequest request = new StartRequest(database.unique("copy"), "bill", json(customer), original, false, null,
				ADA);
		return this.starts.start(request, database.payload(original)).jobId();
	}

	private static String json(String customer) {
		return CoreDatabase.CODEC.write(new Bill(customer, 2));
	}

	private String keyOf(UUID job) {
		return this.starts.inheritanceOf(job).orElseThrow().concurrencyKey();
	}

	record Bill(@ConcurrencyKey @Nullable String customer, int cents) {
	}

	record PlainBill(String customer, int cents) {
	}

}
