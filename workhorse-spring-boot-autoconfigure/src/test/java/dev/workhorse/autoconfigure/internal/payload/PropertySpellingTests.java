package dev.workhorse.autoconfigure.internal.payload;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests how both Jacksons read properties that are stored under other names.
 */
@ParameterizedClass
@ValueSource(ints = { 2, 3 })
@ExtendWith(OutputCaptureExtension.class)
class PropertySpellingTests {

	private final PayloadCodec codec;

	PropertySpellingTests(int jackson) {
		this.codec = (jackson == 2) ? new Jackson2PayloadCodec() : new Jackson3PayloadCodec(new JsonMapper());
	}

	@Test
	void propertiesOfAnotherNamingStrategyArriveButMapKeysStay(CapturedOutput output) {
		String json = """
				{"order_id": 7, "Lines": [{"kind": "item", "unit-price": 0.12345678901234567890}],
				"notes": {"order_id": "x"}}""";
		Order order = new Order(7, List.of(new Item(new BigDecimal("0.12345678901234567890"))),
				Map.of("order_id", "x"));
		assertThat(this.codec.read(json, Order.class)).isEqualTo(order);
		assertThat(this.codec.read(json, Order.class)).isEqualTo(order);
		assertThat(this.codec.readInOrder(json, Order.class)).isEqualTo(order);
		assertThat(output).doesNotContain("WARN");
	}

	@Test
	void classThatIgnoresUnknownPropertiesOrRequiresItsOwnGetsThem() {
		assertThat(this.codec.read("{\"user_name\":\"ada\"}", Tolerant.class)).isEqualTo(new Tolerant("ada"));
		assertThat(this.codec.read("{\"user_name\":\"ada\"}", Demanding.class)).isEqualTo(new Demanding("ada"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "_id", "__id", "-id", ".id", "_ID" })
	void nameWithAPrefixIsAnotherName(String name) {
		assertThatExceptionOfType(PayloadException.class)
			.isThrownBy(() -> this.codec.read("{\"%s\":\"5f\",\"userName\":\"ada\"}".formatted(name), Document.class))
			.withMessageContainingAll("the stored '%s'".formatted(name), "its 'id'", "@JsonAlias");
	}

	@Test
	void prefixedNameIsNotRefusedIfItIsAnAliasOrIgnoredOrBesideThePlainOne(CapturedOutput output) {
		String json = "{\"_id\":\"5f\",\"name\":\"ada\"}";
		assertThat(this.codec.read(json, WithMongoId.class)).isEqualTo(new WithMongoId("5f", "ada"));
		assertThat(this.codec.read(json, WithoutMongoId.class)).isEqualTo(new WithoutMongoId(null, "ada"));
		assertThat(this.codec.read("{\"_id\":\"5f\",\"id\":\"7\",\"userName\":\"ada\"}", Document.class))
			.isEqualTo(new Document("7", "ada"));
		assertThat(output).doesNotContain("WARN");
	}

	// Jackson's snake case drops a leading underscore, and a trailing one avoids a
	// keyword.
	@Test
	void suffixOrPrefixOfTheClassIsOnlyASpelling() {
		assertThat(this.codec.read("{\"name\":\"ada\",\"default\":true,\"from_\":\"bob\"}", Affixed.class))
			.isEqualTo(new Affixed("ada", true, "bob"));
	}

	@Test
	void prefixedNameIsNotRespelledAlongWithAnother() {
		assertThatExceptionOfType(PayloadException.class)
			.isThrownBy(() -> this.codec.read("{\"_id\":\"5f\",\"user_name\":\"ada\"}", Document.class))
			.withMessageContaining("the stored '_id',");
	}

	@Test
	void classThatFailsWithoutAPrefixedNameGetsIt(CapturedOutput output) {
		assertThat(this.codec.read("{\"_userName\":\"ada\"}", Demanding.class)).isEqualTo(new Demanding("ada"));
		assertThat(output).doesNotContain("WARN");
	}

	@Test
	void respelledValueThatDoesNotFitFails() {
		assertThatExceptionOfType(PayloadException.class)
			.isThrownBy(() -> this.codec.read("{\"order_id\":\"seven\"}", Order.class));
	}

	@Test
	void personMustUseTheRightSpelling() {
		assertThatExceptionOfType(PayloadException.class)
			.isThrownBy(() -> this.codec.readStrictly("{\"user_name\":\"ada\"}", Demanding.class));
		assertThat(this.codec.readStrictly("{\"userName\":\"ada\",\"note\":1}", Tolerant.class))
			.isEqualTo(new Tolerant("ada"));
	}

	@Test
	void storedNameWithAMeaningOfItsOwnIsNotRespelled() {
		assertThat(this.codec.read("{\"userName\":\"ada\",\"user_name\":\"bob\"}", Tolerant.class))
			.isEqualTo(new Tolerant("ada"));
		assertThat(this.codec.read("{\"user_name\":\"ada\",\"USERNAME\":\"bob\",\"order_id\":7}", Account.class))
			.isEqualTo(new Account(7, "ada", null));
		assertThat(this.codec.read("{\"user_name\":\"ada\"}", Open.class)).isInstanceOfSatisfying(Open.class,
				(open) -> assertThat(open.others).containsEntry("user_name", "ada"));
	}

	@Test
	void nameThatResemblesTwoPropertiesIsRefused() {
		assertThatExceptionOfType(PayloadException.class)
			.isThrownBy(() -> this.codec.read("{\"user_name\":\"ada\"}", Twins.class))
			.withMessageContainingAll("'user_name'", "'userName'", "'username'");
	}

	@Test
	void unwrappedObjectIsReadBesideARespelledProperty(CapturedOutput output) {
		Object read = this.codec.read("{\"order_id\":7,\"flat\":{\"id\":1,\"userName\":\"ada\"}}", Outer.class);
		assertThat(read).isEqualTo(new Outer(7, new Flat(1, new Tolerant("ada"))));
		this.codec.read("{\"order_id\":7,\"flat\":{\"id\":1}}", Outer.class);
		assertThat(output).doesNotContain("WARN");
	}

	@Test
	void typeThatTakesNothingIsRefusedUnlessItIgnoresUnknownProperties() {
		String json = "{\"login\":\"s3cret\"}";
		assertThatExceptionOfType(PayloadException.class).isThrownBy(() -> this.codec.read(json, Twins.class))
			.withMessageContaining("'login'")
			.withMessageNotContaining("s3cret");
		assertThat(this.codec.read(json, Tolerant.class)).isEqualTo(new Tolerant(null));
	}

	@Test
	void typeThatTakesAPartOrNeedsNothingIsRead(CapturedOutput output) {
		assertThat(this.codec.read("{\"userName\":null,\"removed\":1}", Tolerant.class)).isEqualTo(new Tolerant(null));
		assertThat(this.codec.read("{}", Tolerant.class)).isEqualTo(new Tolerant(null));
		assertThat(this.codec.read("{\"removed\":1}", Marker.class)).isEqualTo(new Marker());
		assertThat(output).doesNotContain("WARN");
	}

	record Affixed(@JsonProperty("_name") String name, @JsonProperty("default_") boolean standard, String from) {
	}

	record Order(long orderId, List<Line> lines, Map<String, String> notes) {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
	@JsonSubTypes(@JsonSubTypes.Type(value = Item.class, name = "item"))
	sealed interface Line {

	}

	record Item(BigDecimal unitPrice) implements Line {
	}

	@JsonIgnoreProperties(ignoreUnknown = true)
	record Tolerant(@Nullable String userName) {
	}

	record Demanding(String userName) {

		Demanding {
			Objects.requireNonNull(userName);
		}

	}

	@JsonIgnoreProperties("USERNAME")
	record Account(long orderId, @JsonAlias("user_name") String login, @Nullable String userName) {
	}

	record WithMongoId(@JsonAlias("_id") String id, String name) {
	}

	@JsonIgnoreProperties("_id")
	record WithoutMongoId(String id, String name) {
	}

	record Document(@Nullable String id, String userName) {

		Document {
			Objects.requireNonNull(userName);
		}

	}

	record Twins(@Nullable String userName, @Nullable String username) {
	}

	record Marker() {
	}

	static class Open {

		public @Nullable String userName;

		@JsonAnySetter
		final Map<String, Object> others = new LinkedHashMap<>();

	}

	record Outer(long orderId, Flat flat) {
	}

	record Flat(long id, @JsonUnwrapped Tolerant user) {
	}

}
