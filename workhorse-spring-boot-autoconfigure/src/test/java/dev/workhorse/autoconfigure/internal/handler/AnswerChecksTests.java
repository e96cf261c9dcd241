package dev.workhorse.autoconfigure.internal.handler;

import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.answer.DiscardReason;
import dev.workhorse.internal.answer.TypedAnswers;
import dev.workhorse.internal.validation.PayloadErrors;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadCodec;
import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.MessageInterpolator;
import jakarta.validation.Payload;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.Positive;
import org.hibernate.validator.constraints.LuhnCheck;
import org.hibernate.validator.messageinterpolation.ParameterMessageInterpolator;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.validation.BindingResult;
import org.springframework.validation.FieldError;
import org.springframework.validation.ValidationUtils;
import org.springframework.validation.Validator;
import org.springframework.validation.beanvalidation.LocalValidatorFactoryBean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.atMost;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;

/**
 * The application's code checks an answer, and may throw or quote it.
 */
@NullUnmarked
class AnswerChecksTests {

	private static final PayloadCodec codec = new Jackson2PayloadCodec();

	private static final Validator validator = beanValidation();

	private static final TypedAnswers answers = new TypedAnswers(codec, validator);

	@Test
	void constraintThatThrowsDiscardsTheAnswer() {
		assertThat(answers.findProblem("{\"from\": \"2030-01-01\"}", Leave.class).text())
			.contains("the check threw NullPointerException");
		assertThat(answers.findProblem("{\"from\": \"2030-01-01\", \"to\": \"2030-01-02\"}", Leave.class)).isNull();
	}

	@Test
	void deserializerThatThrowsDiscardsTheAnswerWithoutQuotingIt() {
		assertThat(answers.findProblem("\"secret\"", Code.class).text()).contains("IllegalStateException")
			.doesNotContain("secret");
	}

	@Test
	void outageOfTheValidatorKeepsTheAnswerForTheNextAttempt() {
		TypedAnswers asking = new TypedAnswers(codec, Validator.forInstanceOf(Amounts.class, (answer, errors) -> {
			throw new IllegalStateException(new CannotGetJdbcConnectionException("down"));
		}));
		assertThatExceptionOfType(IllegalStateException.class)
			.isThrownBy(() -> asking.findProblem("{\"plain\": 1}", Amounts.class));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			quoted    | 4711.50 | DecimalMax | 4711.50 is too much
			quoted    | 7       | DecimalMax | 7 is too much
			formatted | 4711.5  | DecimalMax | 4711
			built     | 4711.50 | Round      | try 4712
			card      | "4711"  | LuhnCheck  | 4711
			""")
	void messageThatDependsOnTheAnswerIsOnlyInTheMaskedPart(String member, String value, String code, String message) {
		DiscardReason reason = answers.findProblem("{\"%s\": %s}".formatted(member, value), Amounts.class);
		assertThat(reason.text()).endsWith("'payload.%s' violates %s".formatted(member, code));
		assertThat(reason.message()).contains(message);
	}

	@Test
	void messageOfAnotherKindOfValidatorIsOnlyInTheMaskedPart() {
		DiscardReason reason = new TypedAnswers(codec, Validator.forInstanceOf(Amounts.class,
				(answer, errors) -> errors.rejectValue("plain", "tooHigh", "%.0f is high".formatted(answer.plain()))))
			.findProblem("{\"plain\": 4711.25}", Amounts.class);
		assertThat(reason.text()).endsWith("'payload.plain' violates tooHigh");
		assertThat(reason.message()).isEqualTo("'payload.plain' 4711 is high");
	}

	@Test
	void standardMessageIsForEverybody() {
		DiscardReason reason = answers.findProblem("{\"plain\": 4711.50}", Amounts.class);
		assertThat(reason.text()).contains("'payload.plain' ", "99.90").doesNotContain("violates");
		assertThat(reason.message()).isNull();
	}

	@Test
	void onlyTheListedViolationsAreDescribed() {
		PayloadCodec watched = spy(codec);
		String json = codec.write(new Counts(Collections.nCopies(1_000, 0)));
		assertThat(new TypedAnswers(watched, validator).findProblem(json, Counts.class).text())
			.contains("'payload.counts[0]'")
			.endsWith("; and 990 more");
		verify(watched, atMost(20)).members(any());
	}

	@Test
	void violationsOfEqualElementsAreCountedButOnlyTheFirstAreInterpolated() {
		MessageInterpolator messages = spy(new ParameterMessageInterpolator());
		GenericApplicationContext context = new GenericApplicationContext();
		context.registerBean(LocalValidatorFactoryBean.class, () -> {
			LocalValidatorFactoryBean own = new LocalValidatorFactoryBean();
			own.setMessageInterpolator(messages);
			return own;
		});
		context.refresh();
		Counts counts = new Counts(Collections.nCopies(10_000, 0));
		assertThat(new TypedAnswers(codec, new SignalPayloadValidator(context.getBeanFactory()))
			.findProblem(codec.write(counts), Counts.class)
			.text()).contains("'payload.counts[0]' must be greater than 0").endsWith("; and 9990 more");
		assertThatExceptionOfType(PermanentFailureException.class)
			.isThrownBy(() -> new PayloadValidation(context.getBean(Validator.class), new Object[0]).check(counts))
			.withMessageContaining("counts[0] must be greater than 0")
			.withMessageEndingWith("; and 9900 more");
		verify(messages, times(200)).interpolate(any(), any(), any());
	}

	@Test
	void violationIsAddedWithoutSearchingTheEarlierOnes() {
		AtomicInteger looks = new AtomicInteger();
		Counts counts = new Counts(Collections.nCopies(100, 0));
		BindingResult errors = new PayloadErrors(counts);
		FieldError earlier = new FieldError("payload", "other", "wrong") {

			@Override
			public String getField() {
				looks.incrementAndGet();
				return super.getField();
			}

		};
		errors.addError(earlier);
		validator.validate(counts, errors);
		assertThat(errors.getErrorCount()).isEqualTo(101);
		assertThat(looks).hasValue(1);
		assertThat(List.of("other", "oth*")).extracting(errors::getFieldError).containsOnly(earlier);
	}

	static List<Arguments> containers() {
		return List.of(Arguments.of(Line[].class, "[{\"count\":1},%s]", "payload[1].count"),
				Arguments.of(Line[][].class, "[[],[%s]]", "payload[1][0].count"),
				Arguments.of(Lines.class, "[null,%s]", "payload[1].count"),
				Arguments.of(LinesByName.class, "{\"secret\":[%s]}", "payload.*"));
	}

	@ParameterizedTest
	@MethodSource("containers")
	void elementsOfAnAnswerAreValidated(Class<?> type, String json, String field) {
		assertThat(answers.findProblem(json.formatted("{\"count\":1}"), type)).isNull();
		assertThat(answers.findProblem(json.formatted("{\"count\":0}"), type))
			.isEqualTo(new DiscardReason("got an invalid answer: '" + field + "' must be greater than 0", null));
	}

	@Test
	void validatorOfTheElementClassSeesEachElementAsItsTarget() {
		TypedAnswers own = new TypedAnswers(codec, Validator.forInstanceOf(Amounts.class,
				(answer, errors) -> ValidationUtils.rejectIfEmpty(errors, "card", "required")));
		assertThat(own.findProblem("[{\"card\":\"1\"},{\"plain\":1}]", Amounts[].class).text())
			.isEqualTo("got an invalid answer: 'payload[1].card' violates required");
		assertThat(own.findProblem("[{\"count\":0}]", Line[].class)).isNull();
	}

	@Test
	void elementsOfAPayloadAreValidated() {
		PayloadValidation validation = new PayloadValidation(validator, new Object[0]);
		validation.check(List.of(new Line(1)));
		assertThatExceptionOfType(PermanentFailureException.class)
			.isThrownBy(() -> validation.check(Optional.of(Map.of("tea", Set.of(new Line(0))))))
			.withMessage("The payload is not valid: [tea][0].count must be greater than 0");
		assertThatExceptionOfType(PermanentFailureException.class)
			.isThrownBy(() -> validation.check(Collections.nCopies(1_000, new Line(0))))
			.withMessageEndingWith("[99].count must be greater than 0; and 900 more");
	}

	private static Validator beanValidation() {
		GenericApplicationContext context = new GenericApplicationContext();
		context.refresh();
		return new SignalPayloadValidator(context.getBeanFactory());
	}

	record Leave(LocalDate from, LocalDate to) {

		@AssertTrue
		boolean isInOrder() {
			return this.to.isAfter(this.from);
		}

	}

	record Line(@Positive int count) {
	}

	static class Lines extends ArrayList<Line> {

	}

	static class LinesByName extends HashMap<String, List<Line>> {

	}

	record Counts(List<@Positive Integer> counts) {
	}

	record Amounts(@DecimalMax("99.90") BigDecimal plain,
			@DecimalMax(value = "5", message = "${validatedValue} is too much") BigDecimal quoted,
			@DecimalMax(value = "5", message = "${formatter.format('%.3f', validatedValue)}") BigDecimal formatted,
			@Round BigDecimal built, @LuhnCheck String card) {
	}

	@Retention(RetentionPolicy.RUNTIME)
	@Constraint(validatedBy = RoundValidator.class)
	@interface Round {

		String message() default "must be round";

		Class<?>[] groups() default {};

		Class<? extends Payload>[] payload() default {};

	}

	static class RoundValidator implements ConstraintValidator<Round, BigDecimal> {

		@Override
		public boolean isValid(BigDecimal value, ConstraintValidatorContext context) {
			if (value != null) {
				context.disableDefaultConstraintViolation();
				context.buildConstraintViolationWithTemplate("try " + Math.round(value.doubleValue()))
					.addConstraintViolation();
			}
			return value == null;
		}

	}

	@JsonDeserialize(using = CodeReader.class)
	record Code(String text) {
	}

	static class CodeReader extends JsonDeserializer<Code> {

		@Override
		public Code deserialize(JsonParser parser, DeserializationContext context) throws IOException {
			throw new IllegalStateException(parser.getText() + " is unknown");
		}

	}

}
