package dev.workhorse.autoconfigure.internal.payload;

import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.fasterxml.jackson.annotation.JacksonInject;
import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.module.paramnames.ParameterNamesModule;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.InjectableValues;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.core.ResolvableType;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests which stored objects are refused, because a member may have been renamed. The
 * mappers leave out nulls, so that members of unchanged classes are absent, too.
 */
@ParameterizedClass
@ValueSource(strings = { "2", "3", "both" })
class RenamedMembersTests {

	private static final String STORED = "{\"id\":7,\"cents\":4711}";

	private static final Map<String, PayloadCodec> codecs = Map.of("2",
			BootMappers.codec(BootMappers.TWO, "spring.jackson2.default-property-inclusion=non_null"), "3",
			BootMappers.codec(BootMappers.THREE, "spring.jackson.default-property-inclusion=non_null"), "both",
			BootMappers.codec(BootMappers.BOTH, "workhorse.payload.mapper=jackson2",
					"spring.jackson2.default-property-inclusion=non_null"));

	private final String jackson;

	private final PayloadCodec codec;

	RenamedMembersTests(String jackson) {
		this.jackson = jackson;
		this.codec = codecs.get(jackson);
	}

	@ParameterizedTest
	@ValueSource(
			classes = { Renamed.class, RenamedBean.class, Built.class, Demanding.class, Identified.class, Flat.class })
	void renameIsRefusedEveryTime(Class<?> type) {
		for (int i = 0; i < 2; i++) {
			assertRefused(STORED, type);
		}
		assertThatExceptionOfType(PayloadException.class).isThrownBy(() -> this.codec.readInOrder(STORED, type));
	}

	@ParameterizedTest
	@ValueSource(strings = { "{\"one\":%s}", "{\"list\":[{\"id\":1,\"amount\":2},%s]}", "{\"map\":{\"a\":%s}}",
			"{\"optional\":%s}", "{\"next\":{\"next\":{\"one\":%s}}}", "{\"cents\":1,\"one\":%s}",
			"{\"booking\":{\"id\":7,\"kind\":\"refund\",\"cents\":4711}}" })
	void renameIsRefusedAtAnyDepth(String json) {
		assertRefused(json.formatted(STORED), Ledger.class);
	}

	@Test
	void renameIsRefusedInAGenericPayload() {
		assertRefused(this.codec.write(List.of(new OldRefund(7, 4711))),
				ResolvableType.forClassWithGenerics(List.class, Booking.class).getType());
	}

	@Test
	void renameIsRefusedBesideAnotherSpelling() {
		assertRefused("{\"ID\":7,\"cents\":4711}", Renamed.class);
	}

	@Test
	void eachCureLetsTheObjectBeRead() {
		assertThat(this.codec.read(STORED, Aliased.class)).isEqualTo(new Aliased(7, 4711));
		assertThat(this.codec.read(STORED, Listed.class)).isEqualTo(new Listed(7, 0));
		assertThat(this.codec.read(STORED, Tolerant.class)).isEqualTo(new Tolerant(7, 0));
		assertThat(this.codec.read("{\"cents\":4711,\"removed\":1}", FlatAliased.class))
			.isEqualTo(new FlatAliased(new AliasedMoney(4711)));
	}

	@Test
	void computedOrIgnoredMemberMayBeStoredInAnotherSpelling() {
		assertThat(this.codec.read("{\"id\":7,\"Urgent\":true}", Computed.class)).isEqualTo(new Computed(7, null));
		assertThat(this.codec.read("{\"id\":7,\"CENTS\":1}", Listed.class)).isEqualTo(new Listed(7, 0));
	}

	@Test
	void aliasInAnotherSpellingIsNoCure() {
		assertThatExceptionOfType(PayloadException.class)
			.isThrownBy(() -> this.codec.read("{\"id\":7,\"CENTS\":1}", Aliased.class))
			.withMessageContainingAll("'CENTS'", "'amount'", "@JsonAlias");
	}

	@Test
	void cureCanStandAtTheMemberThatHasTheClass() {
		String json = "{\"listed\":%1$s,\"tolerant\":[%1$s],\"removed\":1}".formatted(STORED);
		assertThat(this.codec.read(json, Narrowed.class))
			.isEqualTo(new Narrowed(new Renamed(7, 0), List.of(new Renamed(7, 0))));
	}

	@Test
	void classThatIgnoresUnknownMembersDoesNotSpeakForThoseInsideIt() {
		assertRefused("{\"payment\":%s}".formatted(STORED), TolerantOwner.class);
	}

	@Test
	void memberMayBeOnlyAddedOrOnlyRemoved() {
		assertThat(this.codec.read("{\"id\":7}", Renamed.class)).isEqualTo(new Renamed(7, 0));
		assertThat(this.codec.read("{\"id\":7,\"amount\":1,\"old\":2}", Renamed.class)).isEqualTo(new Renamed(7, 1));
		assertThat(this.codec.read("{\"id\":7,\"cents\":1,\"old\":2}", Aliased.class)).isEqualTo(new Aliased(7, 1));
	}

	@Test
	void oneObjectMayLoseAMemberWhileAnotherGainsOne() {
		assertThat(this.codec.read("{\"list\":[{\"id\":1},{\"id\":2,\"amount\":3,\"old\":4}]}", Ledger.class))
			.extracting("list")
			.isEqualTo(List.of(new Renamed(1, 0), new Renamed(2, 3)));
	}

	@Test
	void memberThatHasMovedToAnotherClassIsRefused() {
		assertThatExceptionOfType(PayloadException.class)
			.isThrownBy(() -> this.codec.read("{\"amount\":4711,\"payment\":{\"id\":7}}", MovedIn.class))
			.withMessageContainingAll("MovedIn does not read the stored 'amount'", "Renamed", "keep the old member")
			.withMessageNotContaining("4711");
		assertThatExceptionOfType(PayloadException.class)
			.isThrownBy(() -> this.codec.read("{\"payment\":{\"id\":7,\"amount\":1,\"fee\":2}}", MovedOut.class))
			.withMessageContainingAll("Renamed does not read the stored 'fee'", "MovedOut");
		assertThat(this.codec.read("{\"amount\":4711,\"payment\":{\"id\":7}}", NotMoved.class))
			.isEqualTo(new NotMoved(new Renamed(7, 0)));
	}

	@Test
	void subscriberReadsAFewMembersOfALargeEvent() {
		assertThat(this.codec.read("{\"id\":7,\"amount\":1,%s}".formatted(members(500)), Renamed.class))
			.isEqualTo(new Renamed(7, 1));
	}

	@Test
	void refusalNamesOnlyTheFirstMembers() {
		assertThatExceptionOfType(PayloadException.class)
			.isThrownBy(() -> this.codec.read("{%s}".formatted(members(500)), Renamed.class))
			.withMessageContaining("'m9' and 490 more");
	}

	@Test
	void anySetterTakesWhatIsUnknown() {
		assertThat(this.codec.read(STORED, Open.class)).extracting("others").isEqualTo(Map.of("cents", 4711));
		assertThat(this.codec.read(STORED, FlatOpen.class)).extracting("open.others").isEqualTo(Map.of("cents", 4711));
	}

	@Test
	void memberThatIsNeverStoredIsNotAbsent() {
		assertThat(this.codec.read(STORED, Unstored.class)).isEqualTo(new Unstored(7, null, null));
		assertThat(this.codec.read(STORED, UnstoredBean.class)).extracting("id").isEqualTo(7L);
	}

	@Test
	void injectedMemberIsNotAbsent() {
		PayloadCodec injecting = (this.jackson.equals("3")) ? new Jackson3PayloadCodec(
				JsonMapper.builder().injectableValues(new InjectableValues.Std().addValue("region", "eu")).build())
				: new Jackson2PayloadCodec(new ObjectMapper().registerModule(new ParameterNamesModule())
					.setInjectableValues(
							new com.fasterxml.jackson.databind.InjectableValues.Std().addValue("region", "eu")));
		assertThat(injecting.read(STORED, Injected.class)).isEqualTo(new Injected(7, "eu"));
	}

	@Test
	void aliasMatchesInAnyCaseIfTheClassSaysSo() {
		assertThat(this.codec.read("{\"CENTS\":1,\"removed\":2}", AnyCase.class)).isEqualTo(new AnyCase(1));
	}

	static List<Object> unchanged() {
		return List.of(new Computed(7, null), new ComputedBean(), new Built.Builder().withAmount(5).build(),
				new Labelled(7, null), new Delegated(new Note(7, null)), new Visible(7, null),
				new Prefixed(null, new Computed(7, null), null), new External(null, new Refund(7, 1)),
				List.of(new Computed(7, null), new Computed(8, "x")).toArray(Computed[]::new));
	}

	@ParameterizedTest
	@MethodSource("unchanged")
	void unchangedClassReadsItsOwnJson(Object value) {
		String json = this.codec.write(value);
		assertThat(this.codec.read(json, value.getClass())).as(json).usingRecursiveComparison().isEqualTo(value);
	}

	@Test
	void computedGetterCostsNoSecondReading() {
		PayloadCodec single = (this.jackson.equals("both")) ? codecs.get("2") : this.codec;
		String json = single.write(new Computed(7, null));
		Computed.created.set(0);
		single.read(json, Computed.class);
		assertThat(Computed.created).hasValue(1);
	}

	@Test
	void genericValueWithoutItsWrappersFailsAndNamesTheCure() {
		List<Wrapped> parts = List.of(new Wrapped(7));
		String json = this.codec.write(parts);
		assertThatExceptionOfType(PayloadException.class).isThrownBy(
				() -> this.codec.read(json, ResolvableType.forClassWithGenerics(List.class, Wrapped.class).getType()))
			.withMessageContaining("Put the value into a record");
		assertThat(this.codec.read(json, Object.class)).isEqualTo(List.of(Map.of("id", 7)));
		assertThat(this.codec.read(this.codec.write(new Parts(parts)), Parts.class)).isEqualTo(new Parts(parts));
	}

	@Test
	void deeplyNestedClassWithARemovedMemberIsRead() {
		String json = "{\"old\":1,\"next\":".repeat(200) + "null" + "}".repeat(200);
		assertThat(this.codec.write(this.codec.read(json, Chain.class)))
			.isEqualTo("{\"next\":".repeat(199) + "{}" + "}".repeat(199));
	}

	private void assertRefused(String json, Type type) {
		assertThatExceptionOfType(PayloadException.class).isThrownBy(() -> this.codec.read(json, type))
			.withMessageContainingAll("the stored 'cents',", "'amount'", "@JsonAlias", "@JsonIgnoreProperties")
			.withMessageNotContaining("4711");
	}

	private static String members(int count) {
		return IntStream.range(0, count).mapToObj("\"m%d\":1"::formatted).collect(Collectors.joining(","));
	}

	record Renamed(long id, long amount) {
	}

	record Aliased(long id, @JsonAlias("cents") long amount) {
	}

	@JsonIgnoreProperties("cents")
	record Listed(long id, long amount) {
	}

	record MovedIn(Renamed payment) {
	}

	record MovedOut(Renamed payment, long fee) {
	}

	@JsonIgnoreProperties("amount")
	record NotMoved(Renamed payment) {
	}

	@JsonIgnoreProperties(ignoreUnknown = true)
	record Tolerant(long id, long amount) {
	}

	@JsonIgnoreProperties(ignoreUnknown = true)
	record TolerantOwner(Renamed payment) {
	}

	record Narrowed(@JsonIgnoreProperties("cents") Renamed listed,
			@JsonIgnoreProperties(ignoreUnknown = true) List<Renamed> tolerant) {
	}

	record Demanding(long id, Long amount) {

		Demanding {
			Objects.requireNonNull(amount);
		}

	}

	static class RenamedBean {

		public long id;

		public long amount;

	}

	@JsonIdentityInfo(generator = ObjectIdGenerators.PropertyGenerator.class, property = "id")
	static class Identified extends RenamedBean {

	}

	@JsonDeserialize(builder = Built.Builder.class)
	@com.fasterxml.jackson.databind.annotation.JsonDeserialize(builder = Built.Builder.class)
	public static final class Built {

		public final long id;

		public final long amount;

		public final String note;

		private Built(Builder builder) {
			this.id = builder.id;
			this.amount = builder.amount;
			this.note = builder.note;
		}

		public boolean isLarge() {
			return this.amount > 100;
		}

		public static class Builder {

			private long id;

			private long amount;

			private String note;

			public Builder withId(long id) {
				this.id = id;
				return this;
			}

			public Builder withAmount(long amount) {
				this.amount = amount;
				return this;
			}

			public Builder withNote(String note) {
				this.note = note;
				return this;
			}

			public Built build() {
				return new Built(this);
			}

		}

	}

	record Ledger(Renamed one, List<Renamed> list, Map<String, Renamed> map, Optional<Renamed> optional, Ledger next,
			Booking booking, Integer cents) {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
	@JsonSubTypes(@JsonSubTypes.Type(value = Refund.class, name = "refund"))
	interface Booking {

	}

	record Refund(long id, long amount) implements Booking {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
	@JsonSubTypes(@JsonSubTypes.Type(value = OldRefund.class, name = "refund"))
	record OldRefund(long id, long cents) {
	}

	record Chain(Chain next) {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_OBJECT)
	record Wrapped(int id) {
	}

	record Parts(List<Wrapped> parts) {
	}

	record Money(long amount) {
	}

	record AliasedMoney(@JsonAlias("cents") long amount) {
	}

	record Flat(long id, @JsonUnwrapped Money money) {
	}

	record FlatAliased(@JsonUnwrapped AliasedMoney money) {
	}

	record Prefixed(String note, @JsonUnwrapped(prefix = "from_") Computed from, String other) {
	}

	static class Open extends RenamedBean {

		@JsonAnySetter
		final Map<String, Object> others = new LinkedHashMap<>();

	}

	static class FlatOpen {

		public String note;

		@JsonUnwrapped
		public Open open;

	}

	record Unstored(long id, @JsonIgnore String cache,
			@JsonProperty(access = JsonProperty.Access.READ_ONLY) String shown) {
	}

	static class UnstoredBean {

		public long id;

		public transient String cache;

		@JsonIgnore
		public String secret;

	}

	record Injected(long id, @JacksonInject("region") String region) {
	}

	@JsonFormat(with = JsonFormat.Feature.ACCEPT_CASE_INSENSITIVE_PROPERTIES)
	record AnyCase(@JsonAlias("cents") long amount) {
	}

	public record Computed(long id, String note) {

		static final AtomicInteger created = new AtomicInteger();

		public Computed {
			created.incrementAndGet();
		}

		@JsonProperty
		boolean isUrgent() {
			return this.id < 10;
		}

	}

	public static class ComputedBean {

		public String note;

		public long getNow() {
			return System.nanoTime();
		}

	}

	record Labelled(long id, String note) {

		@JsonAnyGetter
		Map<String, Object> labels() {
			return Map.of("label" + this.id, List.of(1, 2));
		}

	}

	record Note(long id, String note) {
	}

	public static final class Delegated {

		private final Note content;

		@JsonCreator(mode = JsonCreator.Mode.DELEGATING)
		Delegated(Note content) {
			this.content = content;
		}

		public long getId() {
			return this.content.id();
		}

		public String getTitle() {
			return "Note " + this.content.id();
		}

	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind", visible = true)
	record Visible(long id, String note) {
	}

	record External(String note, @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.EXTERNAL_PROPERTY,
			property = "of") Booking booking) {
	}

}
