package dev.workhorse.internal.json;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Random;

import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Laws of the canonical form, whatever the JSON.
 */
class CanonicalFormTests {

	private final JsonCanonicalizer canonicalizer = new JsonCanonicalizer("payload", 1_000_000);

	@Property(tries = 500, seed = "1")
	void everySpellingOfAValueHasOneForm(@ForAll("values") Object value, @ForAll Random one, @ForAll Random other) {
		assertThat(canonical(JsonSamples.spell(value, one))).isEqualTo(canonical(JsonSamples.spell(value, other)));
	}

	@Property(tries = 500, seed = "1")
	void twoValuesHaveOneFormOnlyIfTheyAreEqual(@ForAll("values") Object one, @ForAll("values") Object other,
			@ForAll Random random) {
		boolean sameForm = canonical(JsonSamples.spell(one, random))
			.equals(canonical(JsonSamples.spell(other, random)));
		assertThat(sameForm).isEqualTo(JsonSamples.meaning(one).equals(JsonSamples.meaning(other)));
	}

	@Property(tries = 500, seed = "1")
	void formOfTheFormIsTheForm(@ForAll("values") Object value, @ForAll Random random) {
		String form = canonical(JsonSamples.spell(value, random));
		assertThat(canonical(form)).isEqualTo(form);
	}

	@Property(tries = 500, seed = "1")
	void numbersAreKeptToTheLastDigit(@ForAll("numbers") BigDecimal number, @ForAll Random random) {
		assertThat(new BigDecimal(canonical(JsonSamples.spell(number, random)))).isEqualByComparingTo(number);
	}

	@Property(tries = 1_000, seed = "1")
	void formIsThatOfTheReleases(@ForAll("values") Object one, @ForAll("values") Object other, @ForAll Random random)
			throws IOException {
		String first = JsonSamples.spell(one, random);
		String second = JsonSamples.spell(other, random);
		assertFormOfTheReleases(first);
		assertFormOfTheReleases("{\"b\":%s,\"a\":%s,\"b\":[%s,{}],\"a\":%s}".formatted(first, second, second, first));
	}

	@Property(tries = 500, seed = "1")
	void integersHaveTheFormOfTheReleases(@ForAll BigInteger number, @ForAll @IntRange(max = 30) int zeros)
			throws IOException {
		assertFormOfTheReleases("[-0,0,%s,%s]".formatted(number, number.multiply(BigInteger.TEN.pow(zeros))));
	}

	@Example
	void textsLongerThanTheParsersBuffersHaveTheFormOfTheReleases() throws IOException {
		String text = "é\\n\\\"x".repeat(20_000);
		assertFormOfTheReleases("{\"z%s\":\"%s\",\"a\":[%s0]}".formatted(text, text, "1234500,".repeat(20_000)));
	}

	private void assertFormOfTheReleases(String json) throws IOException {
		try (CheckedTokens tokens = new CheckedTokens("payload", json, Integer.MAX_VALUE)) {
			assertThat(canonical(json)).isEqualTo(ReleasedCanonicalText.of(tokens, json.length()));
		}
	}

	@Provide
	Arbitrary<Object> values() {
		return JsonSamples.values();
	}

	@Provide
	Arbitrary<BigDecimal> numbers() {
		return JsonSamples.numbers();
	}

	private String canonical(String json) {
		return this.canonicalizer.canonical(json);
	}

}
