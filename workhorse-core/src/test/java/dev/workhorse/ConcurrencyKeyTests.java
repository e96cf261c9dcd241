package dev.workhorse;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.workhorse.internal.api.PayloadType;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.core.OverridingClassLoader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for finding and reading the member that has {@link ConcurrencyKey}.
 */
class ConcurrencyKeyTests {

	static Stream<Arguments> payloads() {
		return Stream.of(Arguments.of(new Text("acme"), "acme"), Arguments.of(new Text(null), null),
				Arguments.of(new Text("é".repeat(128)), "é".repeat(128)), Arguments.of(new Account(7), "7"),
				Arguments.of(new ProxyFactory(new Account(7)).getProxy(), "7"),
				Arguments.of(new Inheriting("acme"), "acme"), Arguments.of(new Repeating("acme"), "acme"),
				Arguments.of(new Joined("eu", 7), "eu/7"), Arguments.of(new Planned(Plan.FREE), "FREE"),
				Arguments.of(new FaultyJobKey("acme", List.of()), "acme"),
				Arguments.of(Map.of("customer", "acme"), null), Arguments.of(null, null));
	}

	@ParameterizedTest
	@MethodSource("payloads")
	void memberIsFoundAndConvertedAsForAJobKey(Object payload, String key) {
		assertThat(PayloadType.concurrencyKey(payload)).isEqualTo(key);
	}

	static Stream<Arguments> mistakes() {
		return Stream.of(Arguments.of(new Two("eu", "acme"), "but was on [customer, region]"),
				Arguments.of(new OwnAndInherited("eu", "acme"), "but was on [region, customer]"),
				Arguments.of(new Listed(List.of()), "UUID or java.time value but was java.util.List"),
				Arguments.of(new WithParameter(), "a method without parameters"),
				Arguments.of(new Text(""), "but was empty"), Arguments.of(new Text(" "), "but was blank"),
				Arguments.of(new Text("a\0"), "NUL"),
				Arguments.of(new Text("é".repeat(129)), "1 to 256 UTF-8 bytes but was 258 bytes"));
	}

	@ParameterizedTest(name = "{1}")
	@MethodSource("mistakes")
	void mistakeIsNamedWithItsClass(Object payload, String message) {
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> PayloadType.concurrencyKey(payload))
			.withMessageContainingAll("@ConcurrencyKey", payload.getClass().getName(), message);
	}

	@ParameterizedTest
	@ValueSource(classes = { WithOptionalMember.class, WithOptionalInterfaceMethod.class })
	void classThatNamesAMissingOneHasNoKey(Class<?> type) throws ClassNotFoundException {
		ClassLoader withoutPlan = new OverridingClassLoader(type.getClassLoader()) {
			@Override
			protected Class<?> loadClassForOverriding(String name) throws ClassNotFoundException {
				if (name.equals(Plan.class.getName())) {
					throw new ClassNotFoundException(name);
				}
				return super.loadClassForOverriding(name);
			}
		};
		assertThat(PayloadType.declaresConcurrencyKey(withoutPlan.loadClass(type.getName()))).isFalse();
	}

	record WithOptionalMember(Plan plan) {
	}

	interface WithOptionalFactory {

		static Plan plan() {
			return Plan.FREE;
		}

	}

	record WithOptionalInterfaceMethod() implements WithOptionalFactory {
	}

	record Text(@ConcurrencyKey String customer) {
	}

	interface OfCustomer {

		@ConcurrencyKey
		String customer();

	}

	record Inheriting(String customer) implements OfCustomer {
	}

	record Repeating(@ConcurrencyKey String customer) implements OfCustomer {
	}

	record OwnAndInherited(@ConcurrencyKey String region, String customer) implements OfCustomer {
	}

	record Two(@ConcurrencyKey String region, @ConcurrencyKey String customer) {
	}

	record Joined(String region, int customer) {

		@ConcurrencyKey
		String key() {
			return this.region + "/" + this.customer;
		}

	}

	record WithParameter() {

		@ConcurrencyKey
		String key(String prefix) {
			return prefix;
		}

	}

	record Listed(@ConcurrencyKey List<String> customers) {
	}

	record FaultyJobKey(@ConcurrencyKey String customer, @JobKey List<String> ids) {
	}

	record Planned(@ConcurrencyKey Plan plan) {
	}

	enum Plan {

		FREE;

		@Override
		public String toString() {
			return "The free plan";
		}

	}

	public static class Account {

		@ConcurrencyKey
		private final long id;

		Account(long id) {
			this.id = id;
		}

		public long getId() {
			return this.id;
		}

	}

}
