package dev.workhorse.docs.examples;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.JobHandler;

class Appointments {

	private final Map<Long, Instant> starts = new HashMap<>();

	private final Conductor conductor;

	private final Outside outside;

	Appointments(Conductor conductor, Outside outside) {
		this.conductor = conductor;
		this.outside = outside;
	}

	UUID move(long appointmentId, Instant start) {
		this.starts.put(appointmentId, start);
		return remind(appointmentId);
	}

	// tag::move[]
	UUID remind(long appointmentId) {
		// read from your table, so that a late repeat cannot restore an earlier time
		InvokeOptions dayBefore = InvokeOptions.latest("appointment-" + appointmentId)
			.runAt(startOf(appointmentId).minus(Duration.ofDays(1)));
		return this.conductor.invoke("appointment.remind", appointmentId, dayBefore);
	}

	@JobHandler("appointment.remind")
	void send(long appointmentId) {
		// the mail's id changes only if the appointment moves
		mailOnce(appointmentId + "@" + startOf(appointmentId));
	}
	// end::move[]

	private Instant startOf(long appointmentId) {
		return this.starts.get(appointmentId);
	}

	private void mailOnce(String id) {
		this.outside.call(id, "remind " + id);
	}

}
