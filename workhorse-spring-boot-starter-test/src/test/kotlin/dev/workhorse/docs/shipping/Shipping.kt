package dev.workhorse.docs.shipping

import dev.workhorse.JobKey
import dev.workhorse.JobType
import dev.workhorse.Queue
import dev.workhorse.event.DurableEventListener
import dev.workhorse.handler.JobFailure
import dev.workhorse.handler.JobFailureHandler
import dev.workhorse.handler.JobHandler
import kotlinx.coroutines.delay
import org.springframework.stereotype.Service
import java.util.UUID

// tag::handler[]
@JobType("parcel.ship")
data class ShipParcel(@JobKey val orderId: Long, val items: Set<String>, val note: String? = null)

@Service
class Shipping(private val queue: Queue, private val carrier: Carrier) {

	fun order(parcel: ShipParcel): UUID = queue.enqueue(parcel)

	@JobHandler
	suspend fun ship(parcel: ShipParcel): String = carrier.book(parcel)

	// end::handler[]
	@JobHandler("parcel.weigh")
	fun weigh(grams: String): Result<Int> = runCatching { grams.toInt() }

	@JobFailureHandler("parcel.weigh")
	suspend fun estimate(grams: String, failure: JobFailure): String {
		delay(1)
		return "$grams after ${failure.attempts()} attempt"
	}

	@DurableEventListener(id = "parcel.replace")
	suspend fun replace(event: ParcelLost) {
		carrier.book(event.parcel)
	}

	// tag::handler[]
}
// end::handler[]

data class ParcelLost(val parcel: ShipParcel)

class Carrier {

	val booked = mutableListOf<ShipParcel>()

	suspend fun book(parcel: ShipParcel): String {
		delay(1)
		booked += parcel
		return "label-${parcel.orderId}"
	}

}
