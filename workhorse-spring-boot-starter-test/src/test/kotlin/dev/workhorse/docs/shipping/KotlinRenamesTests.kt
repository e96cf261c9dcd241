package dev.workhorse.docs.shipping

import com.fasterxml.jackson.annotation.JsonAlias
import dev.workhorse.autoconfigure.internal.payload.PayloadCodecConfigurations
import dev.workhorse.payload.PayloadCodec
import dev.workhorse.payload.PayloadException
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatExceptionOfType
import org.junit.jupiter.api.Test
import org.springframework.boot.test.context.runner.ApplicationContextRunner
import tools.jackson.databind.json.JsonMapper

/** Tests the data classes whose stored JSON has a member under an earlier name. */
class KotlinRenamesTests {

	private val stored = """{"id": 7, "cents": 4711}"""

	@Test
	fun renameIsRefusedUntilTheOldNameIsAnAlias() = withCodec { codec ->
		for (type in listOf(Required::class.java, Defaulted::class.java, Optional::class.java)) {
			assertThatExceptionOfType(PayloadException::class.java).isThrownBy { codec.read(stored, type) }
				.withMessageContainingAll("'cents'", "'amount'", "@JsonAlias", "@JsonIgnoreProperties")
		}
		assertThat(codec.read(stored, Aliased::class.java)).isEqualTo(Aliased(7, 4711))
	}

	@Test
	fun computedPropertyIsNoRenameOfAnAbsentOne() = withCodec { codec ->
		assertThat(codec.read("""{"id": 7, "isFree": true, "label": "7"}""", Optional::class.java)).isEqualTo(Optional(7, null))
	}

	private fun withCodec(test: (PayloadCodec) -> Unit) {
		ApplicationContextRunner()
			.withBean(JsonMapper::class.java, { JsonMapper.builder().findAndAddModules().build() })
			.withUserConfiguration(PayloadCodecConfigurations.Jackson3::class.java)
			.run { context -> test(context.getBean(PayloadCodec::class.java)) }
	}

	data class Required(val id: Long, val amount: String)

	data class Defaulted(val id: Long, val amount: Long = 100)

	data class Aliased(val id: Long, @param:JsonAlias("cents") val amount: Long)

	data class Optional(val id: Long, val amount: Long?) {

		val isFree get() = amount == null

		val label get() = id.toString()

	}

}
