package dev.workhorse.internal.answer;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.workhorse.payload.Jackson2PayloadCodec;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link TypedAnswers}.
 */
class TypedAnswersTests {

	private static final TypedAnswers answers = new TypedAnswers(new Jackson2PayloadCodec(), null);

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			textBlock = """
					'amount': null                         | payload.amount            | a number such as 12.50    | missing
					'amount': '1,5'                        | payload.amount            | a number such as 12.50    | text
					'amount': 1, 'sum': 2                  | payload.amount            | a number such as 12.50    | given under several names
					'sum': 1, 'on': 20300131               | payload.on                | a date such as 2030-01-31 | a number
					'sum': 1, 'on': '2030-02-30'           | payload.on                | a date such as 2030-01-31 | other text
					'sum': 1, 'at': 1700000000             | payload.at                | a date and time           | a number
					'sum': 1, 'lines': [{'count': 1}, {}]  | payload.lines[1].count    | a whole number            | missing
					'sum': 1, 'lines': [{'count': 1.5}]    | payload.lines[0].count    | a whole number            | a decimal number
					'sum': 1, 'lines': [{'count': 40000}]  | payload.lines[0].count    | a whole number            | outside -32768 to 32767
					'sum': 1, 'lines': [null]              | payload.lines[0]          | an object with            | missing
					'sum': 1, 'flags': {'secret': 1}       | payload.flags.*           | true or false             | a number
					'sum': 1, 'amuont': 1                  | payload.amuont            | absent from an object     | present
					""")
	void refusalNamesTheFieldAndWhatIsExpected(String members, String field, String expected, String found) {
		String json = json("{'verdict': 'yes', " + members + "}");
		assertThat(AnswerSchema.fromStoredJson(answers.schema(Refund.class).json())
			.findProblem(json)
			.map(AnswerProblem::refusal)).hasValueSatisfying((refusal) -> {
				assertThat(refusal.field()).isEqualTo(field);
				assertThat(refusal.bound()).startsWith(expected);
				assertThat(refusal.found()).isEqualTo(found);
			});
		assertThat(answers.findProblem(json, Refund.class).text()).doesNotContain("secret", "amuont");
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "'amount': 1.10", "'sum': '1.10'", "'amount': 1, 'on': null, 'at': '2030-01-31T10:00:00+02:00'",
					"'amount': 1, 'lines': [{'count': 2}], 'flags': {'a': true}, 'due': '31.01.2030'" })
	void fittingAnswerIsAccepted(String members) {
		assertThat(answers.findProblem(json("{'verdict': 'yes', " + members + "}"), Refund.class)).isNull();
	}

	@Test
	void schemaFollowsTheNamesAndFormatsOfTheMapper() {
		// This mapper writes a date as a list of numbers.
		TypedAnswers own = new TypedAnswers(new Jackson2PayloadCodec(JsonMapper.builder()
			.findAndAddModules()
			.propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
			.build()), null);
		assertThat(own.schema(Settings.class).json())
			.isEqualTo(json("{'type':'object','additionalProperties':false,'properties':{"
					+ "'final_verdict':{'enum':['yes','NO'],'enumAliases':['YES','ok']},'send_mail':{'type':'boolean'},'pay_on':{},'note':{'type':['string','null']}},'required':['final_verdict']}"));
		assertThat(own.findProblem(json("{'final_verdict': 'NO', 'pay_on': [2030, 1, 31]}"), Settings.class)).isNull();
		assertThat(own.findProblem(json("{'final_verdict': 'NO', 'pay_on': 20300131}"), Settings.class).text())
			.endsWith("that this class accepts");
	}

	@Test
	void otherCaseIsAcceptedOnlyIfTheMapperReadsIt() {
		TypedAnswers own = new TypedAnswers(new Jackson2PayloadCodec(JsonMapper.builder()
			.findAndAddModules()
			.enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS, MapperFeature.ACCEPT_CASE_INSENSITIVE_PROPERTIES)
			.build()), null);
		for (String answer : List.of(json("{'finalVerdict': 'no'}"), json("{'FinalVerdict': 'NO'}"))) {
			assertThat(own.findProblem(answer, Settings.class)).isNull();
			assertThat(answers.schema(Settings.class).findProblem(answer)).isPresent();
		}
	}

	@Test
	void classWithOpenMembersTakesAnyJson() {
		assertThat(answers.schema(Open.class).json()).isEqualTo("{}");
		assertThat(answers.findProblem(json("{'any': 1}"), Open.class)).isNull();
		assertThat(answers.findProblem("null", Open.class).text()).startsWith("got nothing");
	}

	@Test
	void recursiveTypeIsCutOffAndItsDeeperLevelsAreLeftToTheCodec() {
		assertThat(answers.schema(Tree.class).json().getBytes(StandardCharsets.UTF_8).length).isBetween(1_000, 8_192);
		String deep = "{'a':".repeat(8) + "%s" + "}".repeat(8);
		assertThat(answers.findProblem(json(deep.formatted("{}")), Tree.class)).isNull();
		assertThat(answers.findProblem(json(deep.formatted("{'e': 1}")), Tree.class).text())
			.endsWith("that this class accepts");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			{'day': '2027-01-05'}                    | payload.day       | 2027-01-05
			{'shares': [{'of': 1}, {'of': 150}]}     | payload.shares[1] | 150 is over 100
			{'byName': {'secret': {'of': 150}}}      | payload.byName.*  | 150 is over 100
			{'to': {'kind': 'card', 'secret': 150}}  | payload.to        | secret
			""")
	void rejectionByTheClassNamesTheFieldAndKeepsItsMessageApart(String answer, String field, String message) {
		DiscardReason reason = answers.findProblem(json(answer), Split.class);
		assertThat(reason.text()).contains("'" + field + "'").doesNotContain("secret", "150", "2027");
		assertThat(reason.message()).startsWith("'" + field + "'").contains(message);
	}

	@Test
	void polymorphicTypeNamesItsSubtypes() {
		assertThat(AnswerSchema.parse(answers.schema(Split.class).json()).at("/properties/to/description").asText())
			.isEqualTo(json("an object whose 'kind' is 'card' or 'cash'"));
	}

	private static String json(String text) {
		return text.replace('\'', '"');
	}

	enum Verdict {

		@JsonProperty("yes")
		@JsonAlias("ok")
		YES, NO

	}

	record Refund(Verdict verdict, @JsonAlias("sum") BigDecimal amount, @Nullable LocalDate on, Optional<Instant> at,
			@Nullable List<Line> lines, @Nullable Map<String, Boolean> flags,
			@JsonFormat(pattern = "dd.MM.yyyy") @Nullable LocalDate due) {
	}

	record Split(@JsonFormat(pattern = "dd.MM.yyyy") @Nullable LocalDate day, @Nullable List<Share> shares,
			@Nullable Map<String, Share> byName, @Nullable Method to) {
	}

	record Share(int of) {

		Share {
			Assert.isTrue(of <= 100, of + " is over 100");
		}

	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
	@JsonSubTypes({ @JsonSubTypes.Type(value = Card.class, name = "card"), @JsonSubTypes.Type(Cash.class) })
	interface Method {

	}

	record Card(String number) implements Method {
	}

	@JsonTypeName("cash")
	record Cash() implements Method {
	}

	record Line(short count) {
	}

	record Tree(@Nullable Tree a, @Nullable Tree b, @Nullable Tree c, @Nullable Tree d) {
	}

	@NullUnmarked
	static class Settings {

		public Verdict finalVerdict;

		public boolean sendMail = true;

		public LocalDate payOn;

		public String note;

	}

	static class Open {

		@JsonAnySetter
		void set(String name, Object value) {
		}

	}

}
