package dev.workhorse.autoconfigure.internal.payload;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.workhorse.autoconfigure.internal.payload.SamplePayloads.Account;
import dev.workhorse.autoconfigure.internal.payload.SamplePayloads.Iban;
import dev.workhorse.autoconfigure.internal.payload.SamplePayloads.KeyedLogin;
import dev.workhorse.autoconfigure.internal.payload.SamplePayloads.Parcel;
import dev.workhorse.autoconfigure.internal.payload.SamplePayloads.Sample;
import dev.workhorse.internal.operations.start.StartResult;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestSeed;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests that the handler of a copy gets what it would get if the application had enqueued
 * the same JSON, and that mistaken edits are refused.
 */
@ParameterizedClass
@ValueSource(ints = { 2, 3 })
class CopiedPayloadsIntegrationTests {

	private static final JsonMapper json = JsonMapper.builder()
		.enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
		.disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
		.build();

	private static PayloadCodec codec;

	private static CopyingNode node;

	@Parameter
	int jackson;

	@BeforeParameterizedClassInvocation
	static void startTheNode(int jackson) {
		codec = BootMappers.codec((jackson == 2) ? BootMappers.TWO : BootMappers.THREE);
		node = new CopyingNode(codec);
	}

	@AfterParameterizedClassInvocation
	static void stopTheNode() {
		node.close();
	}

	@ParameterizedTest
	@FieldSource("dev.workhorse.autoconfigure.internal.payload.SamplePayloads#ALL")
	@Tag(Kind.EXHAUSTIVE)
	void payloadArrivesEqualUneditedAndWithOneMemberEdited(Sample sample) throws Exception {
		long seed = TestSeed.or(this.jackson);
		RandomValues draw = new RandomValues(new Random(seed));
		for (int i = 0; i < TestSize.of(8, 100); i++) {
			UUID original = node.enqueueJson(sample.name(), codec.write(sample.payloads().apply(draw)));
			String stored = node.stored(original);
			String edited = withOneMemberEdited(json.readTree(stored), sample, draw).toString();
			assertThatNoException().as("seed %d: %s, edited to %s", seed, stored, edited).isThrownBy(() -> {
				assertSamePayload(node.copy(sample.name(), original, stored), original);
				assertEditArrives(sample.name(), original, edited);
			});
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			parcel   | null                                              | null       | null
			parcel   | {}                                                | {}         | {"city": "Oslo"}
			parcel   | {"city": "Rome", "grams": 1.0}                    | Rome       | Oslo
			parcel   | {"grams": "many", "heavy": false}                 | "many"     | 5
			parcel   | {"cty": "Rome", "grams": 1}                       | cty        | city
			order    | {"rate": 0.5, "eventId": null}                    | 0.5        | 2
			order    | {"lines": ["a"], "eventId": null}                 | "a"        | "a", "b"
			order    | {"parcels": [], "eventId": null}                  | []         | [{"grams": 1, "heavy": false}]
			shipment | {"tags": ["a", null]}                             | "a",       | ''
			method   | {"kind": "card", "number": 7}                     | card", "number | voucher", "cents
			method   | {"kind": "card", "masked": "…0", "checked": null} | null       | "2030-03-01T00:00:00+01:00"
			""")
	void editArrives(String type, String stored, String before, String after) {
		assertEditArrives(type, node.enqueueJson(type, stored), stored.replace(before, after));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			textBlock = """
					parcel   | {"city": "Rome", "grams": 1, "heavy": false}      | city    | cty          | 'payload.cty' must be absent
					parcel   | {"city": "Rome", "grams": 1, "heavy": false}      | city    | City         | 'payload.City' must be absent
					parcel   | {"cty": "Rome", "grams": 1, "heavy": false}       | 1       | 2            | 'payload.cty' must be absent
					parcel   | {"grams": 1, "heavy": false}                      | 1       | 1.5          | 'payload.grams' must be a whole number
					parcel   | {"city": "Rome", "grams": 1.5}                    | Rome    | Oslo         | 'payload.grams' must be a whole number
					parcel   | {"grams": 1, "heavy": false}                      | 1       | 2147483648   | -2147483648 to 2147483647
					parcel   | {"grams": 1, "heavy": false}                      | 1       | null         | but was missing
					parcel   | {"grams": "x", "heavy": false}                    | x       | x            | 'payload.grams' must be a whole number
					parcel   | {"grams": 1, "heavy": false}                      | false   | true         | 'payload.heavy' must be unchanged
					parcel   | {"city": "Llanfairpwllgwyngyllgo", "grams": 1}    | 1       | 1            | 'payload.city' size must be
					order    | {"lines": ["a"], "eventId": null}                 | null    | "x"          | 'payload.eventId' must be
					order    | {"parcels": [{"grams": 1, "city": "Rome"}]}       | city    | cty          | 'payload.parcels
					order    | {"parcels": []}                                   | []      | [{}]         | 'payload.parcels
					shipment | {"parcels": [null]}                               | null    | null, {}     | 'payload.parcels[1].grams' must be
					shipment | {"byName": {"a.b": {"grams": 1, "heavy": false}}} | 1       | 1.5          | 'payload.byName.*.grams' must be
					renamed  | {"surname": "a"}                                  | "a"     | "a", "lastName": "b" | several names
					method   | {"kind": "card", "masked": "…1", "number": 7}     | 7       | 7.5          | that this class accepts
					method   | {"kind": "card", "masked": "…0", "expiry": null}  | expiry  | expiri       | that this class accepts
					method   | {"kind": "card", "masked": "…0", "expiry": null}  | null    | "31.02.2030" | that this class accepts
					method   | {"kind": "card", "masked": "…7", "number": 7}     | card    | voucher      | that this class accepts
					method   | {"kind": "voucher", "cents": 7}                   | voucher | invoice      | that this class accepts
					methods  | []                                                | []      | [{"kind": "card"}] | 'payload[0]' must be
					""")
	@Tag(Kind.EXHAUSTIVE)
	void mistakeIsRefused(String type, String stored, String before, String after, String message) {
		UUID original = node.enqueueJson(type, stored);
		assertThatRuntimeException().isThrownBy(() -> node.copy(type, original, stored.replace(before, after)))
			.withMessageContaining(message);
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void editAtTheEndOfALongListOfComputedMembersIsChecked() {
		String card = "{\"kind\": \"card\", \"number\": 1, \"masked\": \"…1\", \"checked\": null}";
		String list = "[" + String.join(",", Collections.nCopies(500, card)) + ", %s]";
		UUID original = node.enqueueJson("methods", list.formatted(card));
		assertEditArrives("methods", original, list.formatted(card.replace("null", "\"2030-03-01T00:00:00+01:00\"")));
		assertThatRuntimeException()
			.isThrownBy(() -> node.copy("methods", original, list.formatted(card.replace("checked", "chekced"))))
			.withMessageContaining("'payload[500]'");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void deeplyNestedPayloadIsCopied() {
		String nested = "{\"a\": ".repeat(990) + "1" + "}".repeat(990);
		String edited = nested.replace('1', '2');
		assertThat(node.stored(node.copy("map", node.enqueueJson("map", nested), edited))).isEqualTo(edited);
	}

	@Test
	void editedMemberIsStoredAsItsClassEncodesIt() {
		UUID original = node.enqueue("account", Map.of("token", "ada", "ibans", List.of(new Iban("DE11"))));
		UUID copy = node.copy("account", original, node.stored(original).replaceFirst("encoded:[^\"]*", "DE89"));
		assertThat(node.stored(copy)).doesNotContain("DE89");
		assertThat(node.run(copy)).isEqualTo(new Account("ada", List.of(new Iban("DE89"))));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					login  | {"user": "ada"}                | {"user": "ada", "token": "DE89"} | {"user": "ada"}
					login  | {"user": "ada", "token": null} | {"user": "ada", "token": "DE89"} | {"user": "ada"}
					sealed | {"user": "ada", "iban": "78"}  | {"user": "ada", "iban": "DE89"}  | {"user": "ada", "iban": "44453839", "pin": null}
					""")
	@Tag(Kind.EXHAUSTIVE)
	void copyThatLosesNothingOfItsOriginalIsStoredAsItsClassWritesIt(String type, String stored, String sent,
			String expected) throws Exception {
		UUID copy = node.copy(type, node.enqueueJson(type, stored), sent);
		assertThat(json.readTree(node.stored(copy))).isEqualTo(json.readTree(expected));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			sealed | {"iban": "78", "pin": "79"} | {"iban": "DE89", "pin": "79"}
			login  | {"user": 7}                 | {"user": 7, "token": "DE89"}
			""")
	@Tag(Kind.EXHAUSTIVE)
	void editThatWouldHaveToBypassItsClassIsRefused(String type, String stored, String sent) {
		UUID original = node.enqueueJson(type, stored);
		assertThatRuntimeException().isThrownBy(() -> node.copy(type, original, sent))
			.withMessageContaining("start a new job");
	}

	@ParameterizedTest
	@CsvSource({ "migrated, plain, iban", "traced, plain, iban", "renamed, surname, lastName" })
	void oldMemberIsStoredInItsNewForm(String type, String oldName, String newName) {
		UUID original = node.enqueue(type, Map.of(oldName, "x"));
		assertThat(node.stored(node.copy(type, original, node.stored(original)))).contains(newName)
			.doesNotContain(oldName);
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void jobIsCopiedAlthoughAnApplicationCouldNotEnqueueItsClass() {
		UUID original = node.enqueueJson("columns", "{\"widths\": {\"a\": 1}}");
		assertSamePayload(node.copy("columns", original, node.stored(original)), original);
		assertEditArrives("columns", original, node.stored(original).replace('1', '2'));
	}

	@Test
	void computedMemberFollowsTheEdit() {
		UUID original = node.enqueue("parcel", new Parcel("Rome", 5));
		assertThat(node.stored(node.copy("parcel", original, node.stored(original).replace("5", "5000"))))
			.contains("\"heavy\": true");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void copyWithAWriteOnlyMemberHasTheKeyOfItsClass() {
		UUID original = node.enqueue("keyed", Map.of("user", "ada", "token", "t"));
		UUID copy = node.copy("keyed", original, node.stored(original));
		assertThat(node.run(copy)).isEqualTo(new KeyedLogin("ada", "t"));
		assertThat(node.tryToCopy("keyed", original, node.stored(original)))
			.isEqualTo(new StartResult(StartResult.Outcome.KEY_HELD, copy));
	}

	private static void assertEditArrives(String type, UUID original, String edited) {
		assertSamePayload(node.copy(type, original, edited), node.enqueueJson(type, edited));
	}

	private static void assertSamePayload(UUID copy, UUID expected) {
		assertThat(node.run(copy)).usingRecursiveComparison()
			.withStrictTypeChecking()
			.withEqualsForType(CopiedPayloadsIntegrationTests::isSameNumber, Number.class)
			.isEqualTo(node.run(expected));
	}

	// A Double of 2.0E7 in a map is stored as a whole number, also for an application.
	private static boolean isSameNumber(Number actual, Number expected) {
		return actual.equals(expected) || (actual instanceof Integer whole && expected.equals(whole.doubleValue()));
	}

	/**
	 * Replace one value, at any depth, with what another payload of the class has there.
	 */
	private static JsonNode withOneMemberEdited(JsonNode stored, Sample sample, RandomValues draw) throws Exception {
		List<JsonPointer> places = new ArrayList<>();
		JsonNode other;
		do {
			other = json.readTree(codec.write(sample.payloads().apply(draw)));
			collectDifferences(JsonPointer.empty(), stored, other, places);
		}
		while (places.isEmpty());
		JsonPointer place = places.get(draw.random().nextInt(places.size()));
		if (place.matches()) {
			return other;
		}
		if (stored.at(place.head()) instanceof ArrayNode list) {
			list.set(place.last().getMatchingIndex(), other.at(place));
		}
		else {
			((ObjectNode) stored.at(place.head())).set(place.last().getMatchingProperty(), other.at(place));
		}
		return stored;
	}

	private static void collectDifferences(JsonPointer at, JsonNode stored, JsonNode other, List<JsonPointer> places) {
		if (stored.isObject() && other.isObject()) {
			stored.properties()
				.stream()
				.map(Map.Entry::getKey)
				.filter((name) -> !SamplePayloads.FIXED_MEMBERS.contains(name))
				.forEach((name) -> collectDifferences(at.appendProperty(name), stored.get(name), other.path(name),
						places));
		}
		else if (stored.isArray() && other.isArray()) {
			for (int i = 0; i < stored.size(); i++) {
				collectDifferences(at.appendIndex(i), stored.get(i), other.path(i), places);
			}
			if (!stored.isEmpty() && other.isEmpty()) {
				places.add(at);
			}
		}
		else if (other.isValueNode() && !other.isNull() && !other.equals(stored)) {
			places.add(at);
		}
	}

}
