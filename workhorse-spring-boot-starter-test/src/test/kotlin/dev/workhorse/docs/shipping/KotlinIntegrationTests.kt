package dev.workhorse.docs.shipping

import dev.workhorse.ConcurrencyKey
import dev.workhorse.EnqueueOptions
import dev.workhorse.internal.api.PayloadType
import dev.workhorse.Queue
import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration
import dev.workhorse.event.DurableEventListener
import dev.workhorse.handler.JobContext
import dev.workhorse.handler.JobHandler
import dev.workhorse.operations.JobState
import dev.workhorse.operations.Jobs
import dev.workhorse.payload.PayloadCodec
import dev.workhorse.test.AutoConfigureWorkhorse
import dev.workhorse.test.CrashTest
import dev.workhorse.test.JobTester
import dev.workhorse.testsupport.Kind
import dev.workhorse.workflow.SignalOptions
import dev.workhorse.workflow.Workflows
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.Deferred
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flowOf
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.BeforeEach
import org.junit.jupiter.api.Tag
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestInfo
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.CsvSource
import org.junit.jupiter.params.provider.ValueSource
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.beans.factory.getBean
import org.springframework.boot.SpringBootConfiguration
import org.springframework.boot.autoconfigure.AutoConfigurations
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest
import org.springframework.boot.test.context.runner.ApplicationContextRunner
import org.springframework.cache.annotation.EnableCaching
import org.springframework.cache.concurrent.ConcurrentMapCacheManager
import org.springframework.context.ApplicationContext
import org.springframework.context.annotation.EnableAspectJAutoProxy
import org.springframework.context.annotation.Import
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.jdbc.datasource.DelegatingDataSource
import org.springframework.resilience.annotation.EnableResilientMethods
import java.io.IOException
import java.time.Duration
import java.time.ZonedDateTime
import java.util.UUID
import javax.sql.DataSource

@JdbcTest
@AutoConfigureWorkhorse
@Tag(Kind.COMPATIBILITY)
class KotlinIntegrationTests @Autowired constructor(
	private val context: ApplicationContext,
	private val queue: Queue,
	private val jobs: JobTester,
	private val carrier: Carrier,
	private val jdbc: JdbcTemplate,
) {

	private val parcel = ShipParcel(7, setOf("tea", "cup"))

	@BeforeEach
	fun reset() {
		carrier.booked.clear()
	}

	@Test
	fun `concurrency key is found on a property and on its getter`() {
		data class OnProperty(@ConcurrencyKey val customer: String?)
		data class OnGetter(@get:ConcurrencyKey val customer: Long)
		assertThat(listOf(OnProperty("acme"), OnProperty(null), OnGetter(7)).map(PayloadType::concurrencyKey))
			.containsExactly("acme", null, "7")
	}

	@Test
	fun `overridden property is the concurrency key only through its getter`() {
		open class OnField(@ConcurrencyKey open val customer: String = "inherited")
		class AnnotatedAgain(@ConcurrencyKey override val customer: String) : OnField()
		class NotAnnotated(override val customer: String) : OnField()
		open class OnGetter(@get:ConcurrencyKey open val customer: String = "inherited")
		class Overriding(override val customer: String) : OnGetter()
		for (payload in listOf(AnnotatedAgain("acme"), NotAnnotated("acme"))) {
			assertThatThrownBy { PayloadType.concurrencyKey(payload) }.hasMessageContaining("@get:")
		}
		assertThat(PayloadType.concurrencyKey(Overriding("acme"))).isEqualTo("acme")
	}

	@Test
	fun `data class arrives as it was given and its key answers a repeat`() {
		val shipping = context.getBean<Shipping>()
		val id = shipping.order(parcel)
		assertThat(shipping.order(parcel.copy())).isEqualTo(id)
		jobs.runDue()
		assertThat(carrier.booked).containsExactly(parcel)
		assertThat(find(id).result()).isEqualTo("\"label-7\"")
	}

	@CrashTest
	fun `crash cuts off a suspending handler, also inside runCatching`(run: TestInfo) {
		assertThat(resultOf("parcel.note", "fragile")).isEqualTo("1")
		val repeated = Regex("after the (insert at KotlinIntegrationTests.kt:\\d+|handler)$") in run.displayName
		assertThat(notes()).hasSize(if (repeated) 2 else 1)
	}

	@Test
	fun `typed answer may omit nullable members and those with a default`() {
		val id = queue.enqueue("parcel.claim", "lost")
		jobs.runDue()
		val workflows = context.getBean<Workflows>()
		val typed = SignalOptions.defaults().refuseIfUnreadable()
		assertThatThrownBy { workflows.signal(id, "review", mapOf("note" to "fine"), typed) }
			.hasMessageContaining("'payload.reviewer'")
		workflows.signal(id, "review", mapOf("reviewer" to "ada"), typed)
		assertThat(workflows.await(id, Review::class.java, Duration.ofSeconds(1))).isEqualTo(Review("ada", null))
	}

	@Test
	fun `failure handler may suspend`() {
		val id = queue.enqueue("parcel.weigh", "heavy", EnqueueOptions.defaults().maxAttempts(1))
		jobs.ignoringFailures().runDue()
		assertThat(find(find(id).failureJob()!!).result()).isEqualTo("\"heavy after 1 attempt\"")
	}

	@Test
	fun `Result decides how the attempt ends`() {
		assertThat(resultOf("parcel.weigh", "250")).isEqualTo("250")
		assertThatThrownBy { resultOf("parcel.weigh", "heavy") }.hasCauseInstanceOf(NumberFormatException::class.java)
	}

	@ParameterizedTest
	@ValueSource(strings = ["plain.value", "plain.result", "proxied.value", "proxied.result"])
	fun `function ends alike before and after it suspends`(type: String) {
		for (time in listOf("early", "late")) {
			assertThat(resultOf(type, time)).isEqualTo("\"$time\"")
			assertThatThrownBy { resultOf(type, "fail $time") }.hasCause(IOException("fail $time"))
		}
	}

	@ParameterizedTest
	@CsvSource("ubyte,128", "ushort,65535", "uint,7", "uint,4000000000", "ulong,18446744073709551615", "long,-1")
	fun `returned number keeps its sign`(type: String, number: String) {
		assertThat(resultOf("plain.$type", number)).isEqualTo(number)
	}

	@ParameterizedTest
	@ValueSource(strings = ["alone", "list", "class"])
	fun `failed Result in a checkpoint fails the attempt`(where: String) {
		assertThatThrownBy { resultOf("plain.checkpoint", where) }.hasCauseInstanceOf(NumberFormatException::class.java)
	}

	@Test
	fun `failed Result in a payload is refused, but a job may return it`() {
		assertThatThrownBy { queue.enqueue("stored", listOf(Result.success(1), Result.failure(IllegalStateException("s3cret")))) }
			.hasMessageContainingAll("A failed Result", "getOrThrow()")
			.hasMessageNotContaining("s3cret")
		assertThat(resultOf("plain.list", "1,two")).isNotNull()
	}

	@Test
	fun `data class is read back as an equal one`() {
		val codec = context.getBean<PayloadCodec>()
		val crate = Crate(Sku("tea"), 7u, mapOf("b" to listOf(1), "a" to emptyList()), setOf(Sku("a")), "x" to 1, null, true)
		assertThat(crate.summary).isEqualTo("7 tea")
		val id = queue.enqueue("stored", crate)
		assertThat(codec.read(find(id).payload(), Crate::class.java)).isEqualTo(crate)
	}

	@Test
	fun `time in a pair keeps its zone`() {
		val slot = Delivery("tea" to ZonedDateTime.parse("2027-01-01T00:30+01:00[Europe/Berlin]"))
		val id = queue.enqueue("stored", slot)
		assertThat(context.getBean<PayloadCodec>().read(find(id).payload(), Delivery::class.java)).isEqualTo(slot)
	}

	@ParameterizedTest
	@ValueSource(strings = ["", ".transactional", ".retryable", ".cacheable", ".swallowed", ".result"])
	fun `each step of a workflow behind a proxy runs once`(advice: String) {
		val calls = context.getBean<ProxiedWorkflow>().calls.apply { clear() }
		val id = queue.enqueue("workflow$advice")
		assertThat(jobs.advance(Duration.ofDays(2))).isEqualTo(3)
		assertThat(find(id).result()).isEqualTo("\"done\"")
		assertThat(calls).containsExactly("charge", "ship")
		assertThat(notes()).containsExactly("charge", "ship")
	}

	@ParameterizedTest
	@ValueSource(strings = ["proxied.write", "proxied.transactional"])
	fun `transaction outlasts a suspension and a failure rolls it back`(type: String) {
		queue.enqueue(type, "fail")
		queue.enqueue(type, "keep")
		jobs.ignoringFailures().runDue()
		assertThat(notes()).containsExactly("keep")
	}

	@Test
	fun `step works inside runCatching and Unit is no result`() {
		val id = queue.enqueue("plain.nap")
		assertThat(jobs.advance(Duration.ofDays(1))).isEqualTo(2)
		assertThat(find(id).state()).isEqualTo(JobState.SUCCEEDED)
		assertThat(find(id).result()).isNull()
	}

	@ParameterizedTest
	@ValueSource(strings = ["plain.interrupted", "proxied.interrupted"])
	fun `interrupt cancels the coroutine and waits for its cleanup`(type: String) {
		queue.enqueue(type)
		assertThatThrownBy { jobs.runDue() }.hasCauseInstanceOf(InterruptedException::class.java)
		assertThat(notes()).containsExactly("cleaned up")
	}

	@ParameterizedTest
	@CsvSource("closing,work done", "counting,failure work")
	fun `aspect that is not named sees a wait as an error and not as the end`(aspect: String, expected: String) {
		queue.enqueue("upload.$aspect")
		jobs.runDue()
		jobs.advance(Duration.ofDays(1))
		jobs.runDue()
		assertThat(notes()).containsExactlyInAnyOrderElementsOf(expected.split(" "))
	}

	@ParameterizedTest
	@ValueSource(strings = ["upload.send", "upload.suspending"])
	fun `checked exception of an effect rolls back`(type: String) {
		queue.enqueue(type)
		assertThatThrownBy { jobs.runDue() }.hasCauseInstanceOf(IOException::class.java)
		assertThat(notes()).isEmpty()
	}

	@Test
	fun `listeners may suspend or return a Result`() {
		context.publishEvent(ParcelLost(parcel))
		jobs.runDue()
		assertThat(carrier.booked).containsExactly(parcel)
		context.publishEvent(Refused("damaged"))
		assertThatThrownBy { jobs.runDue() }.hasCause(IOException("damaged"))
	}

	@Test
	fun `start is refused if work or a value would be lost`() {
		assertRefused(Deferring::class.java, "returns kotlinx.coroutines.Deferred")
		assertRefused(Flowing::class.java, "returns kotlinx.coroutines.flow.Flow")
		assertRefused(Answering::class.java, "returns a value")
	}

	private fun assertRefused(bean: Class<*>, message: String) {
		val schema = context.environment.getProperty("workhorse.schema.name")
		ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(WorkhorseAutoConfiguration::class.java))
			.withPropertyValues("workhorse.schema.name=$schema", "workhorse.schema.mode=none")
			.withBean(DataSource::class.java, { DelegatingDataSource(context.getBean<DataSource>()) })
			.withUserConfiguration(bean)
			.run { assertThat(it.startupFailure).hasStackTraceContaining(message) }
	}

	private fun resultOf(type: String, payload: String): String? {
		val id = queue.enqueue(type, payload)
		jobs.run(id)
		return find(id).result()
	}

	private fun find(id: UUID) = context.getBean<Jobs>().find(id).orElseThrow()

	private fun notes() = jdbc.queryForList("select text from note", String::class.java)

	@SpringBootConfiguration
	@Import(Shipping::class, Carrier::class, PlainEndings::class, ProxiedEndings::class, ProxiedWorkflow::class,
		Swallowing::class, Uploads::class, Closing::class, Claims::class, Notes::class, ConcurrentMapCacheManager::class)
	@EnableAspectJAutoProxy
	@EnableCaching
	@EnableResilientMethods
	class Application

	data class Review(val reviewer: String, val note: String?, val percent: Int = 100, val currency: String = "EUR")

	class Claims {
		@JobHandler("parcel.claim")
		fun handle(reason: String, job: JobContext): Review = job.awaitSignal("review", Review::class.java, Duration.ofDays(1))
	}

	class Notes(private val jdbc: JdbcTemplate) {
		@JobHandler("parcel.note")
		suspend fun handle(text: String): Result<Int> {
			delay(1)
			return runCatching { jdbc.update("insert into note values (?)", text) }
		}
	}

	class Deferring {
		@JobHandler("deferring")
		fun handle(): Deferred<String> = CompletableDeferred()
	}

	class Flowing {
		@JobHandler("flowing")
		fun handle(): Result<Flow<String>> = Result.success(flowOf("never collected"))
	}

	class Answering {
		@DurableEventListener
		suspend fun on(event: ParcelLost): String = Carrier().book(event.parcel)
	}

}

data class Delivery(val slot: Pair<String, ZonedDateTime>)

@JvmInline
value class Sku(val code: String)

data class Crate(val sku: Sku, val count: UInt, val sizes: Map<String, List<Int>>, val extras: Set<Sku>,
		val slot: Pair<String, Int>, val note: String? = "none", val isFragile: Boolean = false) {

	val summary: String by lazy { "$count ${sku.code}" }

}
