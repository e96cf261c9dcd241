package dev.workhorse.autoconfigure.internal.payload;

import java.math.BigDecimal;
import java.text.SimpleDateFormat;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests the final fields that Jackson 3 writes, but by default does not read.
 */
@ExtendWith(OutputCaptureExtension.class)
class FinalFieldsTests {

	private static final BigDecimal TOTAL = new BigDecimal("12500000.50");

	private final PayloadCodec codec = new Jackson3PayloadCodec(new JsonMapper());

	// PostgreSQL reorders members, and writes numbers without an exponent.
	@ParameterizedTest
	@ValueSource(strings = { "{\"total\":12500000.50,%s}", "{%s,\"total\":12500000.50}" })
	void derivedValuesAreThoseOfTheConstructor(String json, CapturedOutput output) {
		Invoice read = read(json.formatted("""
				"model":{"due":"2030-01-02","limit":20000000,"pages":1,"total":12500000.50},
				"copies":["c","b","a"],"shown":12500000.50"""));
		assertThat(read.model).containsExactlyEntriesOf(new Invoice(TOTAL).model);
		assertThat(read.copies).containsExactly("c", "b", "a");
		assertThat(read.shown).isEqualTo(TOTAL);
		assertThat(output).doesNotContain("final field");
	}

	@Test
	void valuesThatTheConstructorCannotRepeatAreTheStoredOnes() {
		Invoice sent = new Invoice(TOTAL);
		sent.model.put("note", "urgent");
		sent.lines.add("tea");
		Invoice read = read(this.codec.write(sent));
		assertThat(read.id).isEqualTo(sent.id);
		assertThat(read.lines).containsExactly("tea");
		assertThat(read.model).containsEntry("note", "urgent");
	}

	@Test
	void eachFieldIsJudgedAloneAndLoggedOnce(CapturedOutput output) {
		for (Invoice sent : List.of(new Invoice(TOTAL), new Invoice(TOTAL))) {
			assertThat(read(this.codec.write(sent))).usingRecursiveComparison().isEqualTo(sent);
		}
		assertThat(output).containsOnlyOnce("final field").contains("Invoice#id");
	}

	@Test
	void fieldThatAsksForTheStoredValueGetsIt() {
		assertThat(this.codec.read("{\"rate\":1.5}", Declared.class)).extracting("rate").isEqualTo(1.5);
	}

	@Test
	void objectWithoutGettersGetsItsStoredState() {
		assertThat(this.codec.read("{\"login\":{\"token\":\"t\"}}", Declared.class)).extracting("login.token")
			.isEqualTo("t");
	}

	@Test
	void timeThatOnlyLooksLikeTheStoredOneIsReplaced() {
		PayloadCodec days = new Jackson3PayloadCodec(
				JsonMapper.builder().defaultDateFormat(new SimpleDateFormat("yyyy-MM-dd", Locale.ROOT)).build());
		assertThat(days.read("{\"day\":\"2030-01-02\"}", Stamped.class)).extracting("day")
			.isEqualTo(Date.from(Instant.parse("2030-01-02T00:00:00Z")));
	}

	@Test
	void handlerCanAddToWhatTheConstructorLeftEmptyAndImmutable() {
		assertThat(List.of(this.codec, new Jackson2PayloadCodec())).allSatisfy((codec) -> {
			Basket basket = (Basket) codec.read(codec.write(new Basket()), Basket.class);
			basket.items.add("tea");
			basket.coupons.add("spring");
			basket.notes.put("gift", "yes");
			assertThat(codec.write(basket)).contains("tea", "spring", "gift");
		});
	}

	@Test
	void listThatTheConstructorFillsStaysImmutableUnlessItIsAnArrayList() {
		Menu menu = (Menu) this.codec.read(this.codec.write(new Menu()), Menu.class);
		assertThatExceptionOfType(UnsupportedOperationException.class).isThrownBy(() -> menu.fixed.add("milk"));
		menu.growing.add("milk");
		assertThat(menu.growing).containsExactly("tea", "milk");
	}

	@Test
	void emptyCollectionThatTheHandlerCanAddToKeepsItsOrder() {
		Basket basket = (Basket) this.codec.read(this.codec.write(new Basket()), Basket.class);
		basket.sizes.addAll(List.of("a", "b", "c"));
		assertThat(basket.sizes).containsExactly("c", "b", "a");
	}

	@Test
	void emptySetStaysASetIfItsFieldWouldBeReadAsAList() {
		Basket basket = (Basket) this.codec.read(this.codec.write(new Basket()), Basket.class);
		assertThat((Object) basket.labels).isEqualTo(Set.of());
		assertThat(basket.extras).isEqualTo(Set.of());
	}

	@Test
	void emptyViewStillShowsWhatTheHandlerAddsToItsField() {
		Cart cart = (Cart) this.codec.read(this.codec.write(new Cart()), Cart.class);
		cart.items.add("tea");
		cart.quantities.put("milk", 2);
		assertThat(cart.view).containsExactly("tea");
		assertThat(cart.products).containsExactly("milk");
	}

	private Invoice read(String json) {
		return (Invoice) this.codec.read(json, Invoice.class);
	}

	static class Invoice {

		public final UUID id = UUID.randomUUID();

		public final List<String> lines = new ArrayList<>();

		public final Map<String, Object> model = new LinkedHashMap<>();

		public final Set<String> copies = new TreeSet<>(Comparator.reverseOrder());

		public final BigDecimal total;

		public final Object shown;

		@JsonCreator
		Invoice(@JsonProperty("total") BigDecimal total) {
			this.total = total;
			this.shown = total;
			this.model.put("total", total);
			this.model.putAll(Map.of("due", LocalDate.of(2030, 1, 2), "pages", 1L, "limit", 2e7));
			this.copies.addAll(List.of("a", "b", "c"));
		}

	}

	static class Basket {

		public final List<String> items = List.of();

		public final Set<String> coupons = Collections.emptySet();

		public final Map<String, String> notes = Map.of();

		public final Collection<String> labels = Set.of();

		public final Object extras = Set.of();

		public final Set<String> sizes = new TreeSet<>(Comparator.reverseOrder());

	}

	static class Menu {

		public final List<String> fixed = List.of("tea");

		public final List<String> growing = new ArrayList<>(List.of("tea"));

	}

	static class Cart {

		public final List<String> items = new ArrayList<>();

		public final List<String> view = Collections.unmodifiableList(this.items);

		public final Map<String, Integer> quantities = new LinkedHashMap<>();

		public final Set<String> products = this.quantities.keySet();

	}

	static class Stamped {

		public final Date day = Date.from(Instant.parse("2030-01-02T15:00:00Z"));

	}

	static class Login {

		@JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
		String token = "";

	}

	static class Declared {

		public final Login login = new Login();

		@JsonProperty
		final Object rate = new BigDecimal("1.5");

	}

}
