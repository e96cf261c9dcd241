package dev.workhorse.test

import dev.workhorse.Queue
import dev.workhorse.handler.JobContext
import dev.workhorse.handler.JobHandler
import dev.workhorse.testsupport.Kind
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Tag
import org.junit.jupiter.api.Test
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest
import org.springframework.test.context.ContextConfiguration
import java.io.Serializable
import java.time.Duration

@JdbcTest
@AutoConfigureWorkhorse
@ContextConfiguration(classes = [KotlinFailuresTests.Orders::class])
@Tag(Kind.COMPATIBILITY)
class KotlinFailuresTests @Autowired constructor(
	private val queue: Queue,
	private val jobs: JobTester,
	private val orders: Orders,
) {

	@Test
	fun `stored failure keeps data classes and collections`() {
		queue.enqueue("order.place", 1)
		jobs.advance(Duration.ofHours(1))
		assertThat(orders.caught).hasSize(2)
		val (original, copy) = orders.caught
		assertThat(copy).isNotSameAs(original).hasMessage("No tea")
		assertThat(copy.members()).isEqualTo(original.members())
	}

	data class Item(val name: String, val sizes: List<Int>, val note: String? = null)

	data class Depot(val id: Long) : Serializable

	data class Delivery(val days: Int)

	sealed interface Reason {
		data class SoldOut(val since: Int) : Reason
		data object Unknown : Reason
	}

	class OutOfStockException(
		val item: Item,
		val others: List<Item>,
		val depots: Set<Depot>,
		val deliveries: Map<String, List<Delivery>>,
		val reasons: List<Reason>,
		val tags: Set<String>,
		val prices: Map<String, Int>,
	) : Exception("No ${item.name}") {

		fun members(): List<Any> = listOf(item, others, depots, deliveries, reasons, tags, prices)

	}

	class Orders {

		val caught = mutableListOf<OutOfStockException>()

		@JobHandler("order.place")
		fun place(job: JobContext) {
			try {
				job.effect("reserve", String::class.java) { reserve() }
			} catch (ex: OutOfStockException) {
				caught += ex
			}
			job.sleep("pause", Duration.ofMinutes(1))
		}

		private fun reserve(): String = throw OutOfStockException(
			Item("tea", listOf(1, 2)),
			buildList { add(Item("coffee", emptyList(), "strong")) },
			setOf(Depot(1), Depot(2)),
			buildMap { put("north", listOf(Delivery(3))) },
			listOf(Reason.SoldOut(4), Reason.Unknown),
			emptySet(),
			emptyMap(),
		)

	}

}
