package dev.workhorse.test

import dev.workhorse.ConcurrencyKey
import dev.workhorse.InvalidRequestException
import dev.workhorse.JobKey
import dev.workhorse.internal.api.PayloadType
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatExceptionOfType
import org.junit.jupiter.api.Test

/** Tests for the keys of properties that a subclass overrides. */
class KotlinKeysTests {

	@Test
	fun overrideGivesTheKey() {
		for (payload in listOf(Overriding("acme"), Annotating("acme"), Passing("acme"), Computing())) {
			assertThat(PayloadType.concurrencyKey(payload)).isEqualTo("acme")
			assertThat(PayloadType.of(payload.javaClass).key(payload)).isEqualTo("acme")
		}
	}

	@Test
	fun overrideOfAnotherValueIsRefusedUntilTheGetterIsAnnotated() {
		assertThatExceptionOfType(InvalidRequestException::class.java)
			.isThrownBy { PayloadType.concurrencyKey(Contradicting("acme")) }
			.withMessageContainingAll("Contradicting.tenant", "@get:")
		assertThat(PayloadType.concurrencyKey(Cured("acme"))).isEqualTo("acme")
	}

	open class OfTenant(@field:ConcurrencyKey @field:JobKey open val tenant: String? = null)

	class Overriding(override val tenant: String) : OfTenant()

	class Annotating(@field:ConcurrencyKey @field:JobKey override val tenant: String) : OfTenant()

	class Passing(override val tenant: String) : OfTenant(tenant)

	class Computing : OfTenant() {
		override val tenant: String get() = "acme"
	}

	class Contradicting(override val tenant: String) : OfTenant("none")

	class Cured(@get:ConcurrencyKey override val tenant: String) : OfTenant("none")

}
